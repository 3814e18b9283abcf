import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { MASTERS } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { cutGroups, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { ask, move, MOVED_WITHIN_MS } from '../store.ts';
import { expectDeleted, putLongValue } from './leftover-copies.ts';

/** Within this time, most groups take a configuration over. */
const STEP_MS = 400;

export const earlyData = labTest<ShardedStore>({
  id: 'D23',
  title: 'a group that got a shard before its configuration deletes it like any other',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide:
    'First make C45 and D3 pass. If a server keeps data that come before their configuration, it has to drop that copy when the group has the shard.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    await moveTo(cluster, 'g2');
    await putLongValue(cluster);
    await cluster.runFor(STEP_MS);
    cutGroups(cluster, MASTERS, 'g1');
    const back = await ask(cluster, move(SHARD, 'g1'));
    await cluster.runFor(STEP_MS);
    cluster.heal();
    await arrival(cluster, back, 'g1 hears the masters again');
    await moveTo(cluster, 'g2');
    await expectDeleted(cluster, ['s1', 's2'], {
      story: `shard ${SHARD} moved from g2 to g1, which heard of that configuration ${STEP_MS} ms late. Then the shard moved back to g2`,
      withinMs: MOVED_WITHIN_MS,
    });
  },
});
