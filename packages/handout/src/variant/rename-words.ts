/**
 * Replaces words where they are alone in quotes or backticks (`'printed'`, `"printed"`), and where they
 * are declared fields (`readonly printed: …`). The quotes may be escaped. Prose stays unchanged.
 */
export function renameWords(text: string, names: ReadonlyMap<string, string>): string {
  if (names.size === 0) return text;
  const words = [...names.keys()].map((word) => word.replaceAll('-', '\\-')).join('|');
  const other = (word: string): string => names.get(word) ?? word;
  return text
    .replace(new RegExp(`(\\\\?['"\`])(${words})\\1`, 'g'), (_, quote: string, word: string) => {
      return `${quote}${other(word)}${quote}`;
    })
    .replace(new RegExp(`\\breadonly (${words})(?=\\??:)`, 'g'), (_, word: string) => {
      return `readonly ${other(word)}`;
    });
}

/** The first new name that a text already uses. Two things would otherwise have the same name. */
export function usedName(text: string, names: ReadonlyMap<string, string>): string | undefined {
  return [...names.values()].find((word) =>
    new RegExp(`(['"\`])${word}\\1|\\breadonly ${word}\\??:`).test(text),
  );
}
