// Finds the part of a node that has grown. Only the text of a failure depends on it, because a solution is free to name its fields.

import { jsonLength } from '../sizes.ts';

/** The path of the innermost field that has most of the growth from one value to another. Empty if no field has. */
export function grownField(before: unknown, after: unknown): readonly string[] {
  const growth = jsonLength(after) - jsonLength(before);
  const earlier = fieldsOf(before);
  for (const [name, value] of fieldsOf(after)) {
    const old = earlier.get(name);
    if (jsonLength(value) - jsonLength(old) > growth / 2) return [name, ...grownField(old, value)];
  }
  return [];
}

/** Says what a set or a map keeps in vain in B7, from the words in the part that has grown. Empty if that is not clear. */
export function leftoversIn(before: unknown, after: unknown): string {
  const path = grownField(before, after);
  const grown = path.reduce((value, name) => fieldsOf(value).get(name), after);
  const words = JSON.stringify([path, grown]);
  const [removed] = /item\d+/.exec(words) ?? [];
  const place =
    path.length === 0 ? '. It' : `. Most of the growth is in \`${path.join('.')}\`, which`;
  if (removed !== undefined)
    return `${place} still names ${removed}: keep nothing for an element or a key that has no dot`;
  if (path.length === 0) return '';
  return words.includes('milk')
    ? `${place} holds milk: an add must replace the older dots of its element, and a merge must not keep them or a copy of a dot`
    : `${place} does not name milk or a removed item: keep no list of dots that the version vector covers, and no tombstones`;
}

function fieldsOf(value: unknown): ReadonlyMap<string, unknown> {
  const isRecord = typeof value === 'object' && value !== null && !(Symbol.iterator in value);
  return new Map(isRecord ? Object.entries(value) : []);
}
