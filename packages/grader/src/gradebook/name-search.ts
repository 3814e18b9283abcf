// Finds many names in a text as whole words, whatever their letter case, accents and separators.

import { RESPELLINGS } from './plain-letters.ts';

export const BETWEEN_WORDS = /[\s_,]+/g;

/** The accents of Latin, Greek and Cyrillic letters. The marks of other scripts tell names apart. */
const ACCENTS = /[\u0300-\u036F]*/g;
const IN_WORD = String.raw`[\p{L}\p{N}\u0300-\u036F]`;
/** The beginning of a name: a word, or a sign such as `@`. */
const START = new RegExp(String.raw`(?<!${IN_WORD})(?:${IN_WORD}+|\S)`, 'gu');

/** One spelling for all letter cases and separators of a name. */
export function keyOf(name: string): string {
  return name.toLowerCase().replace(BETWEEN_WORDS, ' ').trim();
}

/** The keys of all ways to type a name. They have no accents. */
export function keysOf(name: string): readonly string[] {
  const small = name.normalize('NFC').toLowerCase();
  return [small, ...RESPELLINGS.map((respell) => respell(small))].map(plainKeyOf);
}

/**
 * Returns a function that replaces the keys in a text of form NFD, the longest first. It looks each word up, because one
 * expression for all names takes seconds in a class of 300.
 */
export function keyReplacer(
  keys: readonly string[],
): (text: string, replacement: (found: string, key: string, at: number) => string) => string {
  const byStart = new Map<string, string[]>();
  for (const key of keys.toSorted((one, other) => other.length - one.length)) {
    const [start = ''] = key.match(START) ?? [];
    const own = byStart.get(start) ?? [];
    byStart.set(start, own);
    own.push(key);
  }
  const patterns = new Map<string, RegExp>();
  const foundAt = (text: string, at: number, key: string): string | undefined => {
    const pattern = patterns.get(key) ?? patternOf(key);
    patterns.set(key, pattern);
    pattern.lastIndex = at;
    return pattern.exec(text)?.[0];
  };
  return (text, replacement) => {
    let [result, done] = ['', 0];
    for (const { 0: start, index: at } of text.matchAll(START)) {
      if (at < done) continue;
      for (const key of byStart.get(plainKeyOf(start)) ?? []) {
        const found = foundAt(text, at, key);
        if (found === undefined) continue;
        result += text.slice(done, at) + replacement(found, key, at);
        done = at + found.length;
        break;
      }
    }
    return result + text.slice(done);
  };
}

/** Changes a text everywhere but in some passages, which match as whole words and in exactly their letters. */
export function changeOutside(
  passages: readonly string[],
  text: string,
  change: (part: string) => string,
): string {
  const spellings = passages
    .flatMap((passage) => [passage.normalize('NFC'), passage.normalize('NFD')])
    .map((passage) => escaped(passage.trim()).replace(/\s+/g, String.raw`\s+`))
    .toSorted((one, other) => other.length - one.length);
  if (spellings.length === 0) return change(text);
  // The passages get the odd places.
  return text
    .split(new RegExp(`(?<!${IN_WORD})(${spellings.join('|')})(?!${IN_WORD})`, 'u'))
    .map((part, place) => (place % 2 === 1 ? part : change(part)))
    .join('');
}

function escaped(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

function plainKeyOf(name: string): string {
  return keyOf(name).normalize('NFD').replace(ACCENTS, '');
}

function patternOf(key: string): RegExp {
  const letters = escaped(key)
    .replace(/\p{L}/gu, `$&${ACCENTS.source}`)
    .replaceAll(' ', BETWEEN_WORDS.source);
  return new RegExp(`${letters}(?!${IN_WORD})`, 'iuy');
}
