import type { MessagePort } from 'node:worker_threads';
import type { Rules } from '../rules.ts';
import type { Fact } from './copied-behaviour.ts';

/** The second thread gets this at its start. */
export interface ThreadData {
  readonly rules: Rules;
  readonly port: MessagePort;
}

/** Rows to expand, and the facts that are new since the batch before. */
export interface Batch {
  readonly facts: readonly Fact[];
  readonly rows: Int32Array;
}

// The answer to a batch is a list of words. For each row it has the number and the row of each successor, and then one of these:

export const COMPLETE = -1;
/**
 * The thread lacks a fact, or the limit on messages omits a successor, which the search has to know. The thread lists no
 * successor, and the search expands the row itself.
 */
export const LEFT_OUT = -2;
