import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { KEY, storeWithShard } from '../one-shard.ts';
import { doneWithLateCopy } from '../several-parts/late-copy.ts';
import { done, expectValue, put } from '../store.ts';

const LATE_MS = 1200;

export const idlePut = labTest<ShardedStore>({
  id: 'B21',
  title: 'a put that changed nothing is not performed again',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'First make B10 pass. Store the number and the result of every put, even if the key has that value already. The key may have another one when a copy arrives.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1'], 2);
    await doneWithLateCopy(cluster, put(KEY, '1'), LATE_MS);
    await done(cluster, put(KEY, 'later'), { client: 'c2' });
    await cluster.runFor(LATE_MS);
    const why =
      'c1 put 1 when the key held 1 already. c2 overwrote it, and then a copy of the put of c1 arrived';
    await expectValue(cluster, KEY, 'later', why, 'c2');
  },
});
