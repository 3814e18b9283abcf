// Part C. A scene of C16. Two upgrades wait for each other, and both also wait for a third reader.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answeredIn } from '../stalls.ts';
import { LOCKS, specOf } from './schedules.ts';

/** A search meets the third reader twice. It got its lock first, second or last. */
export async function crossedUpgrades(subject: Subject<Transactions>): Promise<void> {
  const upgrade = transact('read x, append x', { thinkMs: 100 });
  for (const place of [0, 1, 2]) {
    const cluster = subject.cluster({ ...specOf(LOCKS), invariants: [LOCKS.rule] });
    const asked = [upgrade, upgrade]
      .toSpliced(place, 0, transact('read x', { thinkMs: 400 }))
      .map((request, at) => cluster.request('c1', request, { atMs: 10 * at }));
    for (const one of asked)
      await answeredIn(
        cluster,
        one,
        `r1, r2 and r3 share the lock on x. r${place + 1} only reads. The other two append to x, so each waits for r${place + 1} and for the other one`,
        'Follow every holder of a lock. If the search has seen a holder already, skip only that one, and go on with the other holders of the same lock.',
      );
  }
}
