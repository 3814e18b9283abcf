import { canonicalText, type Encoded } from '@netsplit/simulator/trace';
import { fewWords } from '../few-words.ts';

/** The value that a vote in a table is for. */
export interface VoteSubject {
  /** Equal values have equal keys, in whatever order their fields are. */
  readonly key: string;
  readonly value: unknown;
}

/** One of several values for which the nodes of a column vote. */
export interface Rival {
  readonly column: string;
  readonly key: string;
  readonly letter: string;
  readonly words: string;
}

export function subjectOf(value: unknown): VoteSubject | undefined {
  return value === undefined ? undefined : { key: canonicalText(value as Encoded), value };
}

/** Gives each value of a column a letter. Empty if the votes agree. */
export function rivalsIn(column: string, votes: readonly VoteSubject[]): readonly Rival[] {
  const values = new Map(votes.map(({ key, value }) => [key, value]));
  if (values.size < 2) return [];
  // The keys are sorted, so that a value keeps its letter when a node changes its vote.
  return [...values.keys()].toSorted().map((key, at) => ({
    column,
    key,
    letter: String.fromCodePoint(65 + at),
    words: fewWords(values.get(key)),
  }));
}
