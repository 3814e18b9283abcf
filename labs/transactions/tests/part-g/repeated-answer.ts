// Part G. The answer of a transaction is lost, and its keys change before the client gets it.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answered } from '../run.ts';
import { IN_G } from '../several-parts/designs.ts';
import { invariants, rule, store } from './groups.ts';

const guide = 'First make G1 and G7 pass.';
const sameReads = isolation(
  IN_G.level,
  `${guide} c1 heard no server until r2 had begun. A repeated answer has the lists that its transaction read under its locks. Keep them with the decision, also for a key that was only read.`,
);

export const repeatedAnswer = labTest<Transactions>({
  id: 'G46',
  title: 'a repeated answer shows the same reads, although the keys have changed',
  reading: IN_G.reading,
  guide,
  run: async (subject) => {
    for (const text of ['read x, append y', 'read y, append x', 'read x, read y']) {
      const cluster = store(subject, {
        nodes: groups(1),
        network: { delayMs: 1 },
        invariants: invariants.map((one) => (one === rule ? sameReads : one)),
      });
      for (const server of ['s1', 's2', 's3']) cluster.cutOneWay(server, 'c1');
      const first = cluster.request('c1', transact(text));
      await cluster.runFor(PATIENCE_MS);
      const second = cluster.request('c2', transact('read x, read y, append x, append y'));
      await cluster.runFor(PATIENCE_MS);
      cluster.heal();
      await answered(cluster, first, second);
    }
  },
});
