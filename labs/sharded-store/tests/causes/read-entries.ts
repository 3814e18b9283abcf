// Lists the entries that a server has read, and finds those about a move.

import type { NodeId } from '@netsplit/simulator';
import { LOG } from '../../given.ts';
import type { Store } from '../store.ts';
import type { Move } from './moves.ts';
import { names } from './withheld-shard.ts';

export interface ReadEntry {
  readonly event: number;
  readonly entry: unknown;
}

/** The entries that `onEntry` has got up to an event, since the server's last start. Counts entries as `Replica` does. */
export function entriesReadBy(cluster: Store, server: NodeId, end: number): readonly ReadEntry[] {
  let read: ReadEntry[] = [];
  for (const act of cluster.acts) {
    if (act.node !== server || act.event > end) continue;
    if (act.kind === 'started') read = [];
    if (act.kind !== 'delivered' || act.from !== LOG) continue;
    const { after, entries } = act.message as { after: number; entries: readonly unknown[] };
    if (after > read.length) continue;
    for (const entry of entries.slice(read.length - after)) read.push({ event: act.event, entry });
  }
  return read;
}

/** Looks only at the outer fields: the data of another shard may hold the same two numbers. */
export function isAbout(entry: unknown, move: Pick<Move, 'shard' | 'number'>): boolean {
  const numbers = Object.values(entry ?? {}).filter((value) => typeof value === 'number');
  return names(numbers, move);
}
