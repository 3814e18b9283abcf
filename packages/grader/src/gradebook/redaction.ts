// Finds the names of students in a text, and replaces them.

import type { HandIn } from '../class/records.ts';
import { fileNameHider } from './file-names.ts';
import { BETWEEN_WORDS, keyOf, keyReplacer, keysOf } from './name-search.ts';
import type { Student } from './roster.ts';

export type Redact = (text: string) => string;

/** The student of a hand-in, as far as the platform names one. */
export function platformStudentOf({ student, who }: HandIn): Student[] {
  if (who === undefined) return [];
  const { name = student, email, github, sid: sisId } = who;
  return [
    {
      id: student,
      name,
      ...(email && { email }),
      ...(github && { github }),
      ...(sisId && { sisId }),
    },
  ];
}

/**
 * Gives the text to put in the place of a name.
 *
 * @param isVague it is one word of a longer name, or several students have it
 */
type Replacement = (found: string, student: Student | undefined, isVague: boolean) => string;

/** Replaces the names of students with pseudonyms, and those of their groups with a mark. */
export function redactor(
  students: readonly Student[],
  pseudonymOf: (id: string) => string,
): Redact {
  const replace = replaceNames(students);
  const hideFileNames = fileNameHider(students);
  const withPseudonyms: Redact = (text) =>
    replace(text, (_found, student, isVague) => {
      if (student === GROUP) return '[group]';
      // An ordinary word, as in "May I ask", would give its pseudonym away.
      return student === undefined || isVague ? '[name]' : pseudonymOf(student.id);
    });
  return (text) => hideFileNames(withPseudonyms(text));
}

/** Stands for the owner of a group's name. */
const GROUP: Student = { id: '', name: '' };

/** Finds names that are whole words, also in capitals, with other accents, and as names of files spell them: `li_wu`. */
export function replaceNames(
  students: readonly Student[],
): (text: string, replacement: Replacement) => string {
  const names = new Map<string, Student>();
  const spellings = new Set<string>();
  const vague = new Set<string>();
  for (const student of students) {
    const { id, name, email, login, github, group } = student;
    const words = name.split(BETWEEN_WORDS);
    const turned = words.toReversed().join(' ');
    for (const spelling of [id, name, turned, ...words, email, login, github, group]) {
      // Names of two letters are often ordinary words.
      if (spelling === undefined || keyOf(spelling).length <= 2) continue;
      const isOfGroup = spelling === group && spelling !== id;
      for (const key of keysOf(spelling)) {
        const other = names.get(key);
        const isShared = !isOfGroup && other !== undefined && other !== GROUP && other.id !== id;
        if (isShared || (words.length > 1 && words.includes(spelling))) vague.add(key);
        names.set(key, isOfGroup ? (other ?? GROUP) : student);
      }
      spellings.add(spelling.trim().normalize('NFC'));
    }
  }
  if (names.size === 0) return (text) => text;
  const replaceKeys = keyReplacer([...names.keys()]);
  const numbers = numbersOf(students);
  return (whole, replacement) => {
    // In this form, each accent follows its letter.
    const text = whole.normalize('NFD');
    const replaced = replaceKeys(text, (letters, key, at) => {
      const found = letters.normalize('NFC');
      const isName = spellings.has(found) || !isOrdinaryWord(text, at, at + letters.length);
      return isName ? replacement(found, names.get(key), vague.has(key)).normalize('NFD') : letters;
    }).replace(STUDENT_NUMBER, (number) =>
      numbers.has(number) ? replacement(number, numbers.get(number), false) : number,
    );
    return replaced === text ? whole : replaced.normalize('NFC');
  };
}

/** A shorter number is more likely a time or a limit in the code. */
const STUDENT_NUMBER = /\d{6,}/g;

/** The numbers in the students' identifiers, with or without letters beside them: `s1234567`, `1234567`. */
function numbersOf(students: readonly Student[]): ReadonlyMap<string, Student> {
  return new Map(
    students.flatMap((student) => {
      const { id, email, login, sisId, canvasId, moodleId } = student;
      const numbers = [id, email, login, sisId, canvasId, moodleId].join(' ').match(STUDENT_NUMBER);
      return (numbers ?? []).map((number) => [number, student] as const);
    }),
  );
}

/** One word in small letters, such as "may" or "long", is no name unless it is part of a file's. */
function isOrdinaryWord(text: string, from: number, to: number): boolean {
  const isInFileName =
    /[_/]/.test(text.charAt(from - 1)) || /^(_|\.\w)/.test(text.slice(to, to + 2));
  return /^[\p{Ll}\p{M}]+$/u.test(text.slice(from, to)) && !isInFileName;
}
