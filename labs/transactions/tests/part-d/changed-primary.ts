// Part D. A clean-up meets a later or an earlier state of the primary row than that of the commit.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, PATIENCE_MS, storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered } from '../run.ts';
import { audit } from '../workloads.ts';
import { scene, untilLocked, untilNextWrite } from './row-changes.ts';

const reading = { work: 'peng-dabek-2010', section: '2.2 Transactions' };

/** Either key may be the primary. */
const ORDERS = [
  ['x', 'y'],
  ['y', 'x'],
] as const;

/** By then, a reader has begun its clean-up. */
const LATE_MS = 4 * PATIENCE_MS;

export const changedPrimary: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'D27',
    title: 'a lock is rolled forward to its own commit timestamp, not to that of a later write',
    reading,
    guide: 'First make D13 and D21 pass.',
    run: async (subject) => {
      for (const [primary, other] of ORDERS) {
        const cluster = scene(
          subject,
          `c1 crashed after its commit. Then c3 was asked to append to ${primary}, while the reader at c2 could not reach ${other}. If D2, D4, D13 and D21 pass, check the timestamp of a clean-up. In the primary row, find the write that has the start timestamp of the lock. Roll the lock forward to the commit timestamp of that write, which need not be the latest.`,
        );
        await untilNextWrite(cluster, await untilLocked(cluster, 'c1', ['x', 'y']));
        cluster.crash('c1');
        cluster.cutOneWay('c2', storeOf(other));
        const reader = cluster.request('c2', transact('read x, read y'));
        await cluster.runFor(100);
        await answered(cluster, cluster.request('c3', transact(`append ${primary}`)));
        cluster.heal();
        await answered(cluster, reader);
      }
    },
  }),
  labTest<Transactions>({
    id: 'D28',
    title: 'a clean-up does not take an old copy of the primary row for the present one',
    reading,
    guide: 'First make D4 and D15 pass.',
    run: async (subject) => {
      for (const [primary, other] of ORDERS) {
        const cluster = scene(
          subject,
          `At first, replies from the store of ${primary} to c2 took ${LATE_MS} ms. Meanwhile c1 committed and crashed. If D2, D4, D13 and D15 pass, check whether c2 used an old copy of a row. A clean-up reads the primary row anew after it has found the lock. Give that call a text of its own, and ignore replies to earlier calls.`,
        );
        const store = storeOf(primary);
        // The writer has the earlier start, but reaches the rows after the reader.
        cluster.inject({ kind: 'link', atMs: 0, from: ORACLE, to: 'c1', delayMs: 200, forMs: 200 });
        cluster.inject({
          kind: 'link',
          atMs: 0,
          from: store,
          to: 'c2',
          delayMs: LATE_MS,
          forMs: 30,
        });
        cluster.inject({ kind: 'cut', atMs: 0, links: [['c2', storeOf(other)]], forMs: 400 });
        cluster.inject({ kind: 'cut', atMs: 200, links: [['c2', store]], forMs: LATE_MS });
        const reader = cluster.request('c2', transact(`read ${primary}, read ${other}`), {
          atMs: 10,
        });
        await untilNextWrite(cluster, await untilLocked(cluster, 'c1', ['x', 'y']));
        cluster.crash('c1');
        await cluster.runFor(LATE_MS);
        await answered(cluster, reader);
        await audit(cluster, 'c3');
      }
    },
  }),
];
