// The data of a shard do not reach the log, and the server that has sent them crashes.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { cutFromLog, cutGroups, SHARD, storeWithShard } from '../one-shard.ts';
import { ask, move } from '../store.ts';

export async function expectDataFromOtherServer(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  cutGroups(cluster, 'g1', 'g2');
  const moved = await ask(cluster, move(SHARD, 'g2'));
  await cluster.runFor(300);
  cluster.heal();
  cutFromLog(cluster, 'g2');
  for (const to of ['s3', 's4']) cluster.cutOneWay('s2', to);
  await cluster.runFor(200);
  cluster.crash('s1');
  // The last messages of s1 arrive while entries are still lost.
  await cluster.runFor(100);
  cluster.heal();
  await arrival(
    cluster,
    moved,
    'while g2 could not reach its log, s1 could send to it, and s2 could not. Then s1 crashed, and the network healed',
  );
}
