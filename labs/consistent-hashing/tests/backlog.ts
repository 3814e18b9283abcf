// The sizes of the tests in which much work waits for a long time.

import { keepersOf } from './store.ts';

/** How long these tests keep the network cut. */
export const LONG_CUT_MS = 12_000;

/** The first `count` of the keys k1, k2 … that `owner` owns. */
export function manyKeysOf(
  owner: string,
  members: readonly string[],
  count: number,
): readonly string[] {
  const keys: string[] = [];
  for (let number = 1; keys.length < count; number++) {
    if (keepersOf(members, 1, `k${number}`)[0] === owner) keys.push(`k${number}`);
  }
  return keys;
}

/** Key → its values, if each key was written once, with the value `one`. */
export function oneUnderEach(keys: readonly string[]): ReadonlyMap<string, readonly string[]> {
  return new Map(keys.map((key) => [key, ['one']]));
}

/** The first key whose walk meets the members in one of these orders. */
export function keyWithWalk(...walks: readonly (readonly string[])[]): string {
  for (let number = 1; number <= 5000; number++) {
    const key = `k${number}`;
    if (walks.some((walk) => String(keepersOf(walk, walk.length, key)) === String(walk)))
      return key;
  }
  throw new Error(`no key has the walk ${walks.join(' or ')}`);
}
