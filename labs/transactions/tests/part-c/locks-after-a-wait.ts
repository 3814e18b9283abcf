// Part C. A lock that a statement had to wait for lasts as long as any other.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { isolation } from '../history.ts';
import { LOCKS, play } from './schedules.ts';

const rule = isolation(
  'strict-serializable',
  'r2 had to wait for r1 at x, and r3 came while r2 was still open. A statement that has waited takes its lock when it goes on, and reads the list as it is then. Its transaction keeps that lock to its end, whatever other locks it holds.',
);

/** r2 gets its lock on x at 200 ms, and is open until at least 300 ms. */
export async function locksAfterAWait(subject: Subject<Transactions>): Promise<void> {
  for (const before of ['', 'read y, ', 'append y, ']) {
    for (const statement of ['read x', 'append x']) {
      await play(
        subject,
        { ...LOCKS, rule },
        ['append x', 0, 200],
        [`${before}${statement}, read x`, 10, 100],
        ['read x, append x', 250, 0],
      );
    }
  }
}
