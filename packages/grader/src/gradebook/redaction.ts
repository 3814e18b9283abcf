// Finds the names of students in a text, and replaces them.

import type { HandIn } from '../class/records.ts';
import { RESPELLINGS } from './plain-letters.ts';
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

const BETWEEN_WORDS = /[\s_,]+/g;

/** The accents of Latin, Greek and Cyrillic letters. The marks of other scripts tell names apart. */
const ACCENTS = /[\u0300-\u036F]*/g;

/**
 * Gives the text to put in the place of a name. Without a student, the name is spelt in a way that does not tell whose it is.
 *
 * @param isPart it is one word of a longer name
 */
type Replacement = (found: string, student: Student | undefined, isPart: boolean) => string;

/** Replaces the names of students with pseudonyms, and those of their groups with a mark. */
export function redactor(
  students: readonly Student[],
  pseudonymOf: (id: string) => string,
): Redact {
  const replace = replaceNames(students);
  return (text) =>
    replace(text, (_found, student, isPart) => {
      if (student === GROUP) return '[group]';
      // One word may be of several students. If it is an ordinary word, as in "May I ask", the sentence gives its pseudonym away.
      return student === undefined || isPart ? '[name]' : pseudonymOf(student.id);
    });
}

/** Stands for the owner of a group's name. */
const GROUP: Student = { id: '', name: '' };

/** Finds names that are whole words, also in capitals, with other accents, and as names of files spell them: `li_wu`. */
export function replaceNames(
  students: readonly Student[],
): (text: string, replacement: Replacement) => string {
  const names = new Map<string, Student>();
  const spellings = new Set<string>();
  const parts = new Set<string>();
  for (const student of students) {
    const { id, name, email, login, github, group } = student;
    const words = name.split(BETWEEN_WORDS);
    const turned = words.toReversed().join(' ');
    for (const spelling of [id, name, turned, ...words, email, login, github, group]) {
      // Names of two letters are often ordinary words.
      if (spelling === undefined || keyOf(spelling).length <= 2) continue;
      const isOfGroup = spelling === group && spelling !== id;
      for (const key of keysOf(spelling)) {
        names.set(key, isOfGroup ? (names.get(key) ?? GROUP) : student);
        if (words.length > 1 && words.includes(spelling)) parts.add(key);
      }
      spellings.add(spelling.trim().normalize('NFC'));
    }
  }
  if (names.size === 0) return (text) => text;
  const longestFirst = [...names.keys()].toSorted((one, other) => other.length - one.length);
  const inWord = '[\\p{L}\\p{N}\\u0300-\\u036F]';
  const any = new RegExp(
    `(?<!${inWord})(?:${longestFirst.map(patternOf).join('|')})(?!${inWord})`,
    'giu',
  );
  const numbers = numbersOf(students);
  return (whole, replacement) => {
    // In this form, each accent follows its letter.
    const text = whole.normalize('NFD');
    const replaced = text
      .replace(any, (letters, at: number) => {
        const [found, key] = [letters.normalize('NFC'), plainKeyOf(letters)];
        const isName = spellings.has(found) || !isOrdinaryWord(text, at, at + letters.length);
        return isName
          ? replacement(found, names.get(key), parts.has(key)).normalize('NFD')
          : letters;
      })
      .replace(STUDENT_NUMBER, (number) =>
        numbers.has(number) ? replacement(number, numbers.get(number), false) : number,
      );
    return replaced === text ? whole : replaced.normalize('NFC');
  };
}

function plainKeyOf(name: string): string {
  return keyOf(name).normalize('NFD').replace(ACCENTS, '');
}

/** The keys of all ways to type a name. */
function keysOf(name: string): readonly string[] {
  const small = name.normalize('NFC').toLowerCase();
  return [small, ...RESPELLINGS.map((respell) => respell(small))].map(plainKeyOf);
}

function patternOf(key: string): string {
  return key
    .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    .replace(/\p{L}/gu, `$&${ACCENTS.source}`)
    .replaceAll(' ', BETWEEN_WORDS.source);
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

/** One spelling for all ways to write a name. */
export function keyOf(name: string): string {
  return name.toLowerCase().replace(BETWEEN_WORDS, ' ').trim();
}

/** One word in small letters, such as "may" or "long", is no name unless it is part of a file's. */
function isOrdinaryWord(text: string, from: number, to: number): boolean {
  const isInFileName =
    /[_/]/.test(text.charAt(from - 1)) || /^(_|\.\w)/.test(text.slice(to, to + 2));
  return /^[\p{Ll}\p{M}]+$/u.test(text.slice(from, to)) && !isInFileName;
}
