import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, serversOf } from '../../given.ts';
import { KEY, storeWithShard } from '../one-shard.ts';
import { append, done, expectValue } from '../store.ts';

export const doubledEntry = labTest<ShardedStore>({
  id: 'B13',
  title: 'a command takes effect once, though the network repeats its entry',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'An entry may come out of the log twice even if nobody has sent it again. Compare the number of the command with the last one of its client in onEntry, and not only before you append it.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1']);
    for (const from of serversOf('g1', cluster.nodes))
      cluster.inject({ kind: 'link', from, to: LOG, duplicateProbability: 1, atMs: cluster.nowMs });
    await done(cluster, append(KEY, '2'));
    cluster.heal();
    await expectValue(cluster, KEY, '12', 'c1 appended 2 once, and the log got each entry twice');
  },
});
