// Part C. One wait or one commit concerns several transactions that wait for a lock.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { transact } from '../../scenarios/clusters.ts';
import { LOCKS, play, specOf } from './schedules.ts';
import { answeredIn } from '../stalls.ts';
import { audit } from '../workloads.ts';

const { reading } = LOCKS;
const SLOW_MS = 2000;

export const manyWaiters: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'C16',
    title: 'locks: a wait that closes two cycles leaves no deadlock',
    reading,
    guide: 'First make C4 pass.',
    run: async (subject) => {
      // The writer is the oldest transaction or the youngest, so either choice of a victim meets a reader once.
      for (const writerAtMs of [0, 30]) {
        const cluster = subject.cluster({ ...specOf(LOCKS), invariants: [LOCKS.rule] });
        const writer = cluster.request('c1', transact('append y, append x', { thinkMs: 200 }), {
          atMs: writerAtMs,
        });
        const readers = [10, 20].map((atMs) =>
          cluster.request('c2', transact('read x, read y', { thinkMs: 100 }), { atMs }),
        );
        for (const asked of [writer, ...readers])
          await answeredIn(
            cluster,
            asked,
            'r2 and r3 share the lock on x, and wait for the lock of r1 on y. Then r1 asks for x, which closes two cycles',
            'One wait can close several cycles. Abort the new waiter, which is on all of them, or search again after each victim. Then look at every waiting statement again.',
          );
        await audit(cluster);
      }
    },
  }),
  labTest<Transactions>({
    id: 'C17',
    title: 'locks: all readers that wait for a writer go on when it ends',
    reading,
    guide: 'First make C3 pass.',
    run: async (subject) => {
      // The quick reader is neither the first waiter nor the last.
      const { cluster, asked } = await play(
        subject,
        LOCKS,
        ['append x', 0, 100],
        ['read x', 20, SLOW_MS],
        ['read x', 30, 0],
        ['read x', 40, SLOW_MS],
      );
      const quick = asked[2];
      cluster.expect(
        (quick?.answeredAtMs ?? 0) < SLOW_MS,
        'r3 (read x) still waited after the writer r1 had ended, although r2 and r4 only read x',
        quick,
        'When a transaction ends, grant every waiting statement that can have its lock now. Several readers can have it together.',
      );
    },
  }),
];
