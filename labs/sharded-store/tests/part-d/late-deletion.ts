import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { ask, move, start, stop } from '../store.ts';

export const lateDeletion = labTest<ShardedStore>({
  id: 'D14',
  title: 'a confirmation that reaches the log during a later move deletes nothing',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide:
    'First make D6 pass. Put the number of the configuration into the entry with the confirmation, and compare it in onEntry. The group may keep a newer copy of the same shard by then.',
  run: async (subject) => {
    for (const slow of ['s1', 's2']) {
      const cluster = await storeWithShard(subject, ['g1', 'g2']);
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[slow, LOG]] });
      await moveTo(cluster, 'g2');
      await cluster.runFor(200);
      await moveTo(cluster, 'g1');
      stop(cluster, 'g2');
      const again = await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(200);
      cluster.heal();
      await cluster.runFor(50);
      start(cluster, 'g2');
      await arrival(
        cluster,
        again,
        `the shard moved to g2 twice, and what ${slow} appended during the first move reached the log during the second, while g2 was down`,
      );
    }
  },
});
