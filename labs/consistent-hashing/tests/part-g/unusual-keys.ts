// Keys that code tends to cut or to overlook, and the check that such a key arrives.

import { KEEP_KEYS_WHOLE, PUNCTUATED_KEY } from '../punctuated-key.ts';
import { eventually, kept, type Store } from '../store.ts';

/** Each key with the advice for code that loses it. */
export const KEYS = new Map([
  [PUNCTUATED_KEY, KEEP_KEYS_WHOLE],
  ['constructor', 'Every plain object inherits `constructor`. Use a Map, or Object.hasOwn.'],
  ['', 'The empty text is a key, but it is false in a condition. Compare with undefined.'],
]);

export async function expectReached(
  store: Store,
  keeper: string,
  key: string,
  advice: string,
): Promise<void> {
  await eventually(
    store,
    async () =>
      (await kept(store, keeper, key)).values.includes('one')
        ? undefined
        : `the keeper ${keeper} was cut off when "one" was written under "${key}". It can be reached again, but still lacks the value`,
    advice,
  );
}
