// Part B: a client hears nobody for a long time.

import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { invariants } from '../rules.ts';
import { ask, done, join, put, store } from '../store.ts';

const CUT_MS = 20_000;

export const lonelyClient = labTest<ShardedStore>({
  id: 'B20',
  title: 'a client that was cut off for long still gets its answer',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide: 'Ask again until the answer is there, with no limit on the tries.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 1, invariants });
    await ask(cluster, join('g1'));
    await done(cluster, put('a', '1'));
    const others = cluster.nodes.filter((node) => node !== 'c1');
    cluster.partition(['c1'], others);
    const asked = cluster.request('c1', put('a', '2'));
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await cluster.runUntil(() => asked.answered, {
      // A wait that doubles may by now be as long as the cut.
      withinMs: 2 * CUT_MS,
      what: `c1 answers its put, after it was cut off for ${CUT_MS} ms`,
    });
  },
});
