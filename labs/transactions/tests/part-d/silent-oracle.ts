import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, PATIENCE_MS, storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered } from '../run.ts';
import { audit } from '../workloads.ts';
import { scene } from './row-changes.ts';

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
      const cluster = scene(
        subject,
        `c2 began after c1, and read ${early} before c1 locked it. Then c1 did not reach the oracle for long. Only a timestamp from the oracle is above the start of c2, so wait for one, or abort.`,
      );
      const cut = (from: string, to: string, forMs: number): void => {
        cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [[from, to]], forMs });
      };
      cut('c1', storeOf(early), 100);
      const writer = cluster.request('c1', transact('append x, append y'));
      await cluster.runFor(20);
      cut('c1', ORACLE, 6 * PATIENCE_MS);
      cut('c2', storeOf(late), 6 * PATIENCE_MS);
      await answered(
        cluster,
        writer,
        cluster.request('c2', transact(`read ${early}, read ${late}`)),
      );
      await audit(cluster, 'c3');
    }
  },
});
