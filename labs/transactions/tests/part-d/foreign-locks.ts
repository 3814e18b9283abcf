// Part D. A transaction meets a lock that was not there when it began.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { PERCOLATOR, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { prewritesLate } from './late-writer.ts';
import { untilLocked } from './row-changes.ts';
import { afterEachSend, answered, isolate, type Run, WITHIN_MS } from '../run.ts';
import { audit, commits } from '../workloads.ts';

const reading = { work: 'peng-dabek-2010', section: '2.2 Transactions' };
const rule = isolation(
  'snapshot-isolation',
  'Read only writes below your start timestamp. A prewrite never replaces the lock of another transaction.',
);
const spec = { nodes: PERCOLATOR, invariants: [rule], network: { delayMs: 5 } };

/** c2 appends to the keys, and crashes as soon as each of their rows has changed. */
async function leaveLocks(cluster: Run, ...keys: readonly string[]): Promise<void> {
  await untilLocked(cluster, 'c2', keys);
  cluster.crash('c2');
}

export const foreignLocks: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'D8',
    title: 'a writer does not wait for ever for a lock that came after its read',
    reading,
    guide:
      'A prewrite that finds the lock of another transaction aborts. The owner of that lock may have crashed.',
    run: async (subject) => {
      const calm = subject.cluster(spec);
      await commits(calm, 'c1', 'read x, append x');
      for (const atMs of afterEachSend(calm, ['c1'], 12).slice(0, 4)) {
        const cluster = subject.cluster(spec);
        const asked = cluster.request('c1', transact('read x, append x'));
        await cluster.runFor(atMs);
        cluster.inject({ kind: 'pause', atMs, node: 'c1' });
        await leaveLocks(cluster, 'x');
        cluster.resume('c1');
        await answered(cluster, asked);
        await audit(cluster, 'c3');
      }
      await prewritesLate(subject);
    },
  }),
  labTest<Transactions>({
    id: 'D9',
    title: 'a reader passes the lock of a transaction that began later',
    reading,
    guide:
      'A lock with a later start than yours can only commit above your snapshot. Read past it, without a wait or a clean-up.',
    run: async (subject) => {
      // Either key may be the primary. Without the store of the primary, no client can clean up.
      for (const [key, other] of [
        ['x', 'y'],
        ['y', 'x'],
      ] as const) {
        const cluster = subject.cluster(spec);
        cluster.cutOneWay('c1', storeOf(key));
        const asked = cluster.request('c1', transact(`read ${key}`));
        await cluster.runFor(100);
        await leaveLocks(cluster, 'x', 'y');
        cluster.heal();
        isolate(cluster, storeOf(other));
        await cluster.runUntil(() => asked.answered, {
          withinMs: WITHIN_MS,
          what: `r1 (read ${key}) is answered, which began before r2 locked ${key}`,
        });
      }
    },
  }),
];
