// Part B: a put looks needless when it arrives, and is not when its turn comes.

import type { LabTest } from '@netsplit/harness';
import { answerTo, done, expectValue, get, put } from '../clients.ts';
import { both, pairOfB } from '../pair.ts';
import { example } from '../test-kinds.ts';

export const restoredValue: LabTest = example({
  id: 'B66',
  title: 'a put of the present value reaches the backup, when another write waits before it',
  reading: pairOfB.reading,
  guide:
    'The backup performs every write, in the order of the primary. The store of the primary does not show whether a put will change anything: a write that waits before it may change the value first.',
  run: async (subject) => {
    // A primary may take waiting writes in any order.
    for (const [first, second] of [
      ['b', 'a'],
      ['a', 'b'],
    ] as const) {
      const cluster = await both(pairOfB, subject, 3);
      for (const client of ['c1', 'c2', 'c3']) await done(cluster, client, put('x', 'a'));
      // The write of c3 is under way, so the two others wait together.
      const writes = [
        cluster.request('c3', put('y', 'a')),
        cluster.request('c1', put('x', first), { atMs: cluster.nowMs + 1 }),
        cluster.request('c2', put('x', second), { atMs: cluster.nowMs + 2 }),
      ];
      for (const write of writes) await answerTo(cluster, write);
      const value = await done(cluster, 'c3', get('x'));
      cluster.crash('s1');
      const why = `c3 read that at s1, before s2 took over. x held 'a' when the puts of ${first} and ${second} reached s1, and s1 answered both`;
      await expectValue(cluster, 'c3', 'x', value, why);
    }
  },
});
