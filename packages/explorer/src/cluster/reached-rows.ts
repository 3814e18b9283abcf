// Lets a search begin at a state that another search has reached, with all that this one has learned about the nodes.

import { hashOf, type Row } from '../space/row.ts';
import type { ClusterState, ExploredCluster } from './cluster.ts';
import type { LearnedBehaviour } from './learned-behaviour.ts';

/** A row, and the tables that give its integers their meaning. */
export interface ReachedRow {
  readonly row: Row;
  readonly behaviour: LearnedBehaviour;
}

const rows = new WeakMap<ClusterState, ReachedRow>();

/** Keeps a copy of the row for as long as its state is in use. */
export function keepRow(state: ClusterState, reached: ReachedRow): void {
  const { row } = reached;
  rows.set(state, { ...reached, row: { ...row, words: row.words.slice(0, row.length) } });
}

/**
 * The row at which a search begins.
 *
 * @throws {RangeError} if no search has reached the state
 */
export function rowAt({ state, isDropped }: NonNullable<ExploredCluster['from']>): ReachedRow {
  const reached = rows.get(state);
  if (reached === undefined) throw new RangeError('`from` needs a state from the run of a search');
  // A row ends with the messages under way, in the same order as its state has them.
  const first = reached.row.length - state.messages.length;
  const words = reached.row.words.filter((_, at) => {
    const envelope = state.messages[at - first];
    return envelope === undefined || isDropped?.(envelope) !== true;
  });
  return { ...reached, row: { words, length: words.length, hash: hashOf(words, words.length) } };
}
