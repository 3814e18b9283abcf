// Reads the moves of shards from the outputs of a run.

import type { Act, Cluster } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf } from '../../given.ts';
import { arrivals, group, messages } from './traffic.ts';

type Store = Cluster<ShardedStore>;

/** A configuration gives a shard to another group. */
export interface Move {
  readonly shard: number;
  readonly number: number;
  /** `null`: the shard had no group before. */
  readonly from: string | null;
  readonly to: string;
  /** The first output of the configuration. */
  readonly made: Act<ShardedStore>;
}

/** The moves after which no group has begun to serve the shard, the earliest first. */
export function unfinishedMoves(cluster: Store): readonly Move[] {
  const served = cluster.outputs('serves');
  const moves: Move[] = [];
  let before: { readonly number: number; readonly shards: readonly (string | null)[] } = {
    number: 0,
    shards: [],
  };
  for (const made of cluster.outputs('configuration')) {
    const { number, shards } = made.data;
    if (number <= before.number) continue;
    for (const [shard, to] of shards.entries()) {
      const from = before.shards[shard] ?? null;
      const hasEnded = served.some(({ data }) => data.shard === shard && data.number >= number);
      if (to !== null && to !== from && !hasEnded) moves.push({ shard, number, from, to, made });
    }
    before = made.data;
  }
  return moves;
}

export function stopOf(cluster: Store, { shard, number }: Move): Act<ShardedStore> | undefined {
  return cluster
    .outputs('stops')
    .find(({ data }) => data.shard === shard && data.number === number);
}

/** A group takes no configuration before it has all shards of the earlier ones. So one stuck move holds up others. */
export function firstOfChain(cluster: Store, move: Move, open: readonly Move[]): Move {
  const due = stopOf(cluster, move) === undefined ? (move.from ?? move.to) : move.to;
  const earlier = open.find(({ to, number }) => to === due && number < move.number);
  return earlier === undefined ? move : firstOfChain(cluster, earlier, open);
}

/** Whether some group has got a shard without any message to the old group since the change. */
export function sendsUnasked(cluster: Store): boolean {
  const [made, served] = [cluster.outputs('configuration'), cluster.outputs('serves')];
  return cluster.outputs('stops').some(({ node, data: { shard, number } }) => {
    const change = made.find(({ data }) => data.number === number);
    const end = served.find(({ data }) => data.shard === shard && data.number === number);
    if (change === undefined || end === undefined) return false;
    const [old, next] = [group(cluster, groupOf(node)), group(cluster, groupOf(end.node))];
    const isDuring = ({ event }: { event: number }): boolean =>
      event > change.event && event < end.event;
    return (
      arrivals(cluster, old, next).some(isDuring) && !messages(cluster, next, old).some(isDuring)
    );
  });
}
