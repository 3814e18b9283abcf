import type { Called } from '../placement.ts';

const DEPENDS_ON_OTHER_KEYS =
  'The answer for a key must not depend on the other keys. Return the answers in the order of the keys, and let no variable carry a value from one key to the next.';

/** A key for which a function has given a wrong answer, among other keys. */
interface WrongKey {
  readonly key: string;
  readonly expected: unknown;
  readonly sentence: string;
  /** Default: the advice of the test. */
  readonly advice?: string;
  /** Calls the same function with other keys. */
  readonly ask: (keys: readonly string[]) => readonly unknown[];
}

/** Fails the test. It first asks for the key alone, so that the report and `--lines` show a short call. */
export function failForKey(
  functions: Called,
  { key, expected, sentence, advice, ask }: WrongKey,
): void {
  const alone = ask([key]);
  if (JSON.stringify(alone) !== JSON.stringify([expected]))
    functions.expect(false, sentence, alone, advice);
  functions.expect(
    false,
    `${sentence}. For ${key} alone, its answer is right`,
    undefined,
    DEPENDS_ON_OTHER_KEYS,
  );
}
