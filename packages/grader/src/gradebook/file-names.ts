// Students run names together in the names of their files: `AdaLovelace.zip`. A search for whole words misses those.

import { keysOf } from './name-search.ts';
import type { Student } from './roster.ts';

/** The part of a file's name before its extension. The lookbehind keeps the search linear. */
const STEM = /(?<![\p{L}\p{M}\p{N}_-])[\p{L}\p{M}\p{N}_-]+(?=\.[a-z\d]{1,4}\b)/giu;
/** `Hopper`, `lab`, or `LAB`. */
const WORD = /\p{Lu}\p{M}*[\p{Ll}\p{M}]+|[\p{Ll}\p{M}]+|(?:\p{Lu}\p{M}*(?!\p{Ll}))+/gu;

/** Returns a function that replaces the name of each file that has a student's name in it, or one word of that. */
export function fileNameHider(students: readonly Student[]): (text: string) => string {
  const keys = new Set(
    students.flatMap(({ name }) => {
      const words = name.match(/[\p{L}\p{M}]+/gu) ?? [];
      const joined = [words, words.toReversed()].map((order) => order.join(''));
      return [...words, ...joined].filter(({ length }) => length > 2).flatMap(keysOf);
    }),
  );
  const hasName = (stem: string): boolean => {
    const words = stem.match(WORD) ?? [];
    return [...words, words.join('')].flatMap(keysOf).some((key) => keys.has(key));
  };
  return (text) => text.replace(STEM, (stem) => (hasName(stem) ? '[name]' : stem));
}
