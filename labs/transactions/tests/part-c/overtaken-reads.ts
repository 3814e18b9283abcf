// Part C. Under snapshots, a commit to a key aborts no transaction that only reads that key, whatever else it does.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ends } from '../run.ts';
import { play, SNAPSHOTS } from './schedules.ts';

const THINK_MS = 100;

/** Each of them only reads x. */
const READERS = [
  'read y, read x, read x',
  'append y, read x',
  'read x, append y, append z',
  'read y, append y, read x, append z, read x',
];

const ADVICE =
  'Only a key that the transaction appends to can have a conflict. A read gives the version of the snapshot, also if the key has a newer one. Neither that read nor the commit aborts for it.';

/** r2 commits to x after each statement of r1 in turn. */
export async function overtakenReads(subject: Subject<Transactions>): Promise<void> {
  for (const reader of READERS) {
    for (const at of reader.split(', ').keys()) {
      const { cluster, asked } = await play(
        subject,
        SNAPSHOTS,
        [reader, 0, THINK_MS],
        ['append x', (at + 0.5) * THINK_MS, 0],
      );
      for (const one of asked)
        await ends(cluster, one, 'committed', 'r1 only reads x, and r2 uses no other key', ADVICE);
    }
  }
}
