import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, PATIENCE_MS, storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { longWait } from '../long-wait.ts';
import { answered } from '../run.ts';
import { IN_D } from '../several-parts/designs.ts';
import { audit } from '../workloads.ts';

export const silentOracle = labTest<Transactions>({
  id: 'D23',
  title: 'a writer does not commit without a timestamp of the oracle',
  reading: { work: 'peng-dabek-2010', section: '2.2 Transactions' },
  guide: 'First make D18 pass.',
  run: async (subject) => {
    for (const [early, late] of [
      ['x', 'y'],
      ['y', 'x'],
    ] as const) {
      const cluster = longCluster(
        subject,
        IN_D,
        `c2 began after c1, and read ${early} before c1 locked it. Then c1 did not reach the oracle for two minutes. Only a timestamp from the oracle is above the start of c2, so wait for one, or abort. Meanwhile c2 did not reach the row ${late}. A reader that needs a primary row waits for it, and does not guess the outcome.`,
      );
      cluster.inject({ kind: 'cut', atMs: 0, links: [['c1', storeOf(early)]], forMs: 100 });
      const writer = cluster.request('c1', transact('append x, append y'));
      await cluster.runFor(20);
      cluster.cutOneWay('c1', ORACLE);
      cluster.cutOneWay('c2', storeOf(late));
      const reader = cluster.request('c2', transact(`read ${early}, read ${late}`));
      await cluster.runFor(3 * PATIENCE_MS);
      await longWait(cluster);
      cluster.heal();
      await answered(cluster, writer, reader);
      await audit(cluster, 'c3');
    }
  },
});
