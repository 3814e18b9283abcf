import { isDeepStrictEqual } from 'node:util';
import type { Answer } from './protocol.ts';

/** The first effects in which two answers to an event differ. Words stand for the end of an answer. */
export function answerDifference(
  one: Answer<'event'>,
  other: Answer<'event'>,
): readonly [unknown, unknown] | undefined {
  const [first, second] = [outcome(one), outcome(other)];
  const at = first.findIndex((effect, index) => !isDeepStrictEqual(effect, second[index]));
  return at === -1 ? undefined : [first[at], second[at]];
}

/** Printed lines and the texts of errors may contain addresses or times, and change nothing in a run. */
function outcome({ effects, error }: Answer<'event'>): readonly unknown[] {
  return [
    ...effects.filter((effect) => effect.do !== 'log'),
    error === undefined ? 'no further effect' : 'an error',
  ];
}
