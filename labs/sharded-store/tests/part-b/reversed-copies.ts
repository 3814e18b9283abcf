// A client may have two commands under way, and tell the group with each which answers it has. Late copies tell of an earlier time.

import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { ROUND_TRIP_MS, serversOf } from '../../given.ts';
import { KEY, NEIGHBOUR, storeWithShard } from '../one-shard.ts';
import { answerTo, append, expectValue } from '../store.ts';

/** A client that retries after half a second has done so by then. */
const RETRY_MS = 600;

/** Both commands have their answers before a copy arrives. */
const LATE_MS = 3 * RETRY_MS;

export const reversedCopies = labTest<ShardedStore>({
  id: 'B23',
  title: 'late copies of two overlapping appends change nothing if they arrive in reverse order',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'First make B17 pass. If a command tells the group which answers it may forget, that mark may only grow. A late copy has an old mark, and must not make a forgotten command look new.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1']);
    const links = serversOf('g1', cluster.nodes).map((to) => ({ from: 'c1', to }));
    const writes = [];
    for (const [key, delayMs] of [
      [KEY, LATE_MS + 100],
      [NEIGHBOUR, LATE_MS],
    ] as const) {
      for (const link of links)
        cluster.inject({ ...link, kind: 'link', atMs: cluster.nowMs, delayMs });
      writes.push(cluster.request('c1', append(key, '2')));
      await cluster.runFor(ROUND_TRIP_MS / 2);
      cluster.heal();
    }
    // One retry gets through, so c1 repeats the second append when it has the answer to the first.
    for (const link of links) {
      const retries = { ...link, kind: 'rule', atMs: cluster.nowMs } as const;
      cluster.inject({ ...retries, nth: 1, verdict: 'deliver' });
      cluster.inject({ ...retries, verdict: 'drop' });
    }
    await cluster.runFor(RETRY_MS);
    cluster.heal();
    for (const write of writes) await answerTo(cluster, write, ': the network has healed');
    await cluster.runFor(LATE_MS);
    const why = `c1 was asked to append 2 to ${KEY} and to ${NEIGHBOUR}, once each. Its first messages arrived after its retries, and in reverse order`;
    await expectValue(cluster, KEY, '12', why);
    await expectValue(cluster, NEIGHBOUR, '2', why);
  },
});
