// A scene of D7: one of the two groups restarts when the shard has arrived, and its confirmation has not.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { cutGroups, moveTo, SHARD } from '../one-shard.ts';
import { MOVED_WITHIN_MS, start, stop } from '../store.ts';
import { expectDeleted, storeWithLongValue } from './leftover-copies.ts';

export async function expectDeletedAfterRestart(subject: Subject<ShardedStore>): Promise<void> {
  for (const group of ['g1', 'g2']) {
    const cluster = await storeWithLongValue(subject);
    await moveTo(cluster, 'g2');
    cutGroups(cluster, 'g2', 'g1');
    await cluster.runFor(100);
    stop(cluster, group);
    start(cluster, group);
    await cluster.runFor(100);
    cluster.heal();
    await expectDeleted(cluster, ['s1', 's2'], {
      story: `shard ${SHARD} moved from g1 to g2. While g2 did not reach g1, all servers of ${group} restarted. Then the network healed`,
      withinMs: MOVED_WITHIN_MS,
      advice: `A server that restarts has only its log, and the data of this move are not sent again. Look whether ${group} asks for the confirmation, or gives it, only after an earlier message has set a field. The entries alone have to say which moves are unconfirmed.`,
    });
  }
}
