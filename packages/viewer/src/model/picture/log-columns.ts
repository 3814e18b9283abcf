import type { NodeLog } from './log.ts';

/**
 * The indexes that have a column in the picture of logs, in order. Indexes that no log shows get none, so that a node that is far
 * behind does not push the others out of view. A log that does not begin at 1 also needs the index before its first.
 */
export function logColumns(logs: readonly NodeLog[]): readonly number[] {
  const indexes = logs.flatMap(({ first, entries }) => [
    ...(first > 1 ? [first - 1] : []),
    ...entries.map(({ index }) => index),
  ]);
  return [...new Set(indexes)].toSorted((one, other) => one - other);
}
