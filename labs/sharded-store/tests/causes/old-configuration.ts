import type { Configuration } from '../../given.ts';

/** Advice if the wrong answer to a query for `known` shows its own cause. */
export function adviceOnOldConfiguration(
  known: Configuration,
  answer: Configuration,
): string | undefined {
  if (answer.number === known.number)
    return 'The number is right, but the content has changed. If two configurations share an array, a change of the new one changes the old one, too. Copy `shards` and `groups` before you change them, also in assign.';
  return known.number === 0
    ? 'Keep all configurations, and find the one with the number of the query. Only `null` asks for the latest: 0 is a number like any other.'
    : undefined;
}
