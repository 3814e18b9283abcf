// g1 has to delete its copy of a shard, while the next change waits for a group that is down.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { cutGroups, moveTo, SHARD } from '../one-shard.ts';
import { ask, move, MOVED_WITHIN_MS, stop } from '../store.ts';
import { expectDeleted, storeWithLongValue } from './leftover-copies.ts';

export async function expectIndependentDeletions(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithLongValue(subject, ['g1', 'g2', 'g3']);
  const other = (await moveTo(cluster, 'g2')).shards.indexOf('g3');
  cutGroups(cluster, 'g2', 'g1');
  stop(cluster, 'g3');
  await ask(cluster, move(other, 'g1'));
  await cluster.runFor(200);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `shard ${SHARD} moved from g1 to g2. While g2 did not reach g1, the next configuration gave g1 a shard of g3, which is down. Then the network healed`,
    withinMs: 2 * MOVED_WITHIN_MS,
    advice:
      'A group that waits for another shard still asks for the confirmations of earlier moves, and follows them.',
  });
}
