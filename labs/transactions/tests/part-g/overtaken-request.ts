// Part G. A newer transaction of a client ends before its older one. That tries code which keeps one number for each client.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { RETRY_MS } from '../../given.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { IN_G } from '../several-parts/designs.ts';
import { answeredIn } from '../stalls.ts';
import { audit } from '../workloads.ts';
import { starvesNobody } from './endless-rivals.ts';
import { store } from './groups.ts';

const guide = 'First make G1, G25 and G37 pass.';

export const overtakenRequest = labTest<Transactions>({
  id: 'G43',
  title: 'a transaction commits after a newer one has overtaken it, and while rivals keep coming',
  reading: IN_G.reading,
  guide,
  run: async (subject) => {
    for (const [from, to] of [
      ['c1', 's1'],
      ['s1', 'c1'],
    ] as const) {
      const cluster = store(subject, { nodes: groups(1), network: { delayMs: 1 } });
      cluster.cutOneWay(from, to);
      const older = cluster.request('c1', transact('append x'));
      await cluster.runFor(RETRY_MS / 2);
      cluster.heal();
      const newer = cluster.request('c1', transact('append x2'));
      for (const asked of [older, newer])
        await answeredIn(
          cluster,
          asked,
          `Nothing got from ${from} to ${to} when ${older.id} began. Then ${newer.id} began in the same shard`,
          `${guide} A newer request does not show that the older ones of its client have ended. If you drop requests or answers by their number, drop only those below the oldest open one.`,
        );
      await audit(cluster);
    }
    await starvesNobody(subject);
  },
});
