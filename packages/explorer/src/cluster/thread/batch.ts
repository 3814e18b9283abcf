import type { Rules } from '../rules.ts';
import type { Fact } from './copied-behaviour.ts';

/** The rows of a batch. Batch `n` has the states from `n * ROWS` on. */
export const ROWS = 256;

/** The second thread gets this at its start. */
export interface ThreadData {
  readonly rules: Rules;
  /** Shared memory with one word: the number of the last batch that the thread has answered. */
  readonly answered: Int32Array;
}

/** Rows to expand, and the facts that are new since the batch before. */
export interface Batch {
  readonly number: number;
  readonly facts: readonly Fact[];
  /** Shared memory. The rows end at `answerAt`, and the thread writes its answer from there on. */
  readonly words: Int32Array;
  readonly answerAt: number;
}

// For each row, the answer has the number and the row of each successor, and then one of these words:

export const COMPLETE = -1;
/**
 * The thread lacks a fact, or the limit on messages omits a successor, which the search has to know. The thread lists no
 * successor, and the search expands the row itself.
 */
export const LEFT_OUT = -2;
/** The successors did not fit. The answer ends here, and the search expands this row and the later ones itself. */
export const FULL = -3;
