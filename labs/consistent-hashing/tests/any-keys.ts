// Keys that a Set, a plain object or a condition treats differently from the others.

import type { Functions } from '../contract.ts';
import { type Called, expectOneEach } from './placement.ts';

const CASES: readonly { readonly keys: readonly string[]; readonly advice: string }[] = [
  {
    keys: ['k3', 'k1', 'k3', 'k2', 'k1'],
    advice:
      'Return an answer for each entry of `keys`, at the same index. A Set or a Map of the keys has a repeated key only once.',
  },
  {
    keys: ['', 'k1'],
    advice: 'The empty text is a key like any other, though it is false in a condition.',
  },
  {
    keys: ['k1', '10', '9', '2', '1', 'constructor', '__proto__'],
    advice:
      "A key may be any text. Do not keep answers in a plain object: it has 'constructor' already, and it lists keys such as '9' first. Use a list or a Map.",
  },
];

/**
 * Fails the test unless a function answers for repeated and unusual keys as for all others. Call it after a check with
 * plain keys: the advice is only about the keys.
 */
export function expectAnyKeys(
  functions: Called,
  by: keyof Functions,
  ask: (keys: readonly string[]) => readonly unknown[],
  rightFor: (key: string) => unknown,
): void {
  for (const { keys, advice } of CASES) {
    const answers = ask(keys);
    expectOneEach(functions, by, answers, keys, advice);
    const [is, should] = [answers, keys.map(rightFor)].map((list) => JSON.stringify(list));
    functions.expect(
      is === should,
      `for the keys ${JSON.stringify(keys)}, ${by} says ${is} instead of ${should}`,
      answers,
      advice,
    );
  }
}
