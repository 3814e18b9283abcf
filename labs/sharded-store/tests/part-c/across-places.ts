import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { moveTo, storeWithShard } from '../one-shard.ts';

/** Moves a shard while a master, the first server of one group and the second of the other are cut off. So no server can keep to a partner. */
export async function expectMoveAcrossPlaces(subject: Subject<ShardedStore>): Promise<void> {
  for (const away of [
    ['s1', 's4', 'm2'],
    ['s2', 's3', 'm2'],
  ]) {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    for (const server of away)
      cluster.partition(
        [server],
        cluster.nodes.filter((node) => node !== server),
      );
    await moveTo(cluster, 'g2');
  }
}
