// People and platforms write a name without its accents, or with two letters for one.

/** Letters that some keyboards write as two. */
const TWO_LETTERS: Readonly<Record<string, string>> = {
  ä: 'ae',
  ö: 'oe',
  ü: 'ue',
  ß: 'ss',
  æ: 'ae',
  ø: 'oe',
  å: 'aa',
};
const ONE_LETTER: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ı: 'i',
};

/** Two ways to replace the special letters of a text in small letters. The plainer one comes first. Accents stay. */
export const RESPELLINGS = [ONE_LETTER, TWO_LETTERS].map(
  (letters) =>
    (text: string): string =>
      Array.from(text, (letter) => letters[letter] ?? letter).join(''),
);
