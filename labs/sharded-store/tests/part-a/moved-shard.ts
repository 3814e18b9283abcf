import type { Configuration } from '../../given.ts';
import { ask, move, type Store } from '../store.ts';

/** Moves a shard to a group that has joined, and returns the answer. Checks it at once, so that no later change gets the blame. */
export async function movedShard(
  cluster: Store,
  before: Configuration,
  shard: number,
  group: string,
): Promise<Configuration> {
  const after = await ask(cluster, move(shard, group));
  cluster.expect(
    after.shards[shard] === group,
    `${group} has joined. After move shard ${shard} to ${group}, that shard is with ${after.shards[shard] ?? 'nobody'}`,
    cluster.operations.at(-1),
    'Any shard can move to any group in `groups`. Find the condition that refuses this move.',
  );
  const lost = before.groups.find((one) => !after.groups.includes(one));
  cluster.expect(
    lost === undefined,
    `${lost} has not left. After move shard ${shard} to ${group}, it is not among the groups any more`,
    cluster.operations.at(-1),
    'A move changes one shard and nothing else. A group stays in `groups` until it leaves, also without shards.',
  );
  return after;
}
