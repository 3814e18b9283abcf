// Part C. An upgrade has to wait for another reader while a writer waits for both.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ends } from '../run.ts';
import { LOCKS, play } from './schedules.ts';

export const waitingUpgrade = labTest<Transactions>({
  id: 'C20',
  title: 'locks: an upgrade that waits for a reader is in no deadlock with a waiting writer',
  reading: LOCKS.reading,
  guide: 'First make C3 pass.',
  run: async (subject) => {
    const { cluster, asked } = await play(
      subject,
      LOCKS,
      ['read x, append x', 0, 200],
      ['read x', 10, 1500],
      ['append x', 50, 0],
    );
    for (const one of asked)
      await ends(
        cluster,
        one,
        'committed',
        'the waits have no cycle: r3 waits for the readers r1 and r2, and the append of r1 waits only for r2',
        'A transaction that holds a lock on a key waits only for the other holders. In the graph of waits, it has no edge to itself or to an earlier waiter for that key.',
      );
  },
});
