import type { NodeLog } from './log.ts';

/** The side panel has room for this many columns. */
const MOST_COLUMNS = 14;

export interface LogColumns {
  /** The indexes that have a column, in order. */
  readonly indexes: readonly number[];
  /** Each log shows at most this many of its last entries. */
  readonly length: number;
}

/** Lays out logs so that the end of each stays in view, however far it is behind the others. */
export function logColumns(logs: readonly NodeLog[]): LogColumns {
  for (let length = MOST_COLUMNS; ; length--) {
    const indexes = [...new Set(logs.flatMap((log) => indexesOf(endOf(log, length))))];
    if (indexes.length <= MOST_COLUMNS || length === 1)
      return { indexes: indexes.toSorted((one, other) => one - other), length };
  }
}

export function endOf(log: NodeLog, length: number): NodeLog {
  const entries = log.entries.slice(-length);
  return { ...log, entries, first: entries[0]?.index ?? log.first };
}

/** The index before the first entry stands for all earlier ones. */
function indexesOf({ first, entries }: NodeLog): readonly number[] {
  return [...(first > 1 ? [first - 1] : []), ...entries.map(({ index }) => index)];
}
