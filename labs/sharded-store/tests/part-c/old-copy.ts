import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { cutFromLog, cutGroups, KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { append, ask, done, expectValue, move, MOVED_WITHIN_MS } from '../store.ts';

const SCENES = [
  {
    // g1 has only the old copy when g2 asks for the new one.
    via: ['g1'],
    isBehind: true,
    story: 'g1 could not reach its log, and the shard was moved back to g1 and to g2 again',
  },
  {
    // g1 has both copies when g2 asks.
    via: ['g3', 'g1'],
    isBehind: false,
    story: 'g1 and g2 were cut apart, and the shard was moved to g3, to g1 and to g2 again',
  },
];

export const oldCopy = labTest<ShardedStore>({
  id: 'C39',
  title: 'a group does not hand out the copy that it has kept from an earlier move',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'A group may still keep a shard from an earlier move. Look a copy up by the shard and the number of the configuration. Send nothing if you do not have that copy yet.',
  run: async (subject) => {
    for (const { via, isBehind, story } of SCENES) {
      const cluster = await storeWithShard(subject, [...new Set(['g1', 'g2', ...via])]);
      await moveTo(cluster, 'g2');
      if (isBehind) cutFromLog(cluster, 'g1');
      else {
        cutGroups(cluster, 'g1', 'g2');
        cutGroups(cluster, 'g2', 'g1');
      }
      await done(cluster, append(KEY, '2'));
      // A group may put off the next configuration until it has its confirmation, so these moves need not end yet.
      for (const group of via) await ask(cluster, move(SHARD, group));
      const again = await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(600);
      // g2 gets to ask before g1 can delete the old copy.
      cluster.heal();
      cutFromLog(cluster, 'g1');
      await cluster.runFor(200);
      cluster.heal();
      const why = `shard ${SHARD} moved from g1 to g2, where c1 appended 2. Then ${story}`;
      await arrival(cluster, again, why, (via.length + 1) * MOVED_WITHIN_MS);
      await expectValue(cluster, KEY, '12', why);
    }
  },
});
