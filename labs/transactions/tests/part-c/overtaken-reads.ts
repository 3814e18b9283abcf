// Part C. Under snapshots, a commit to a key aborts no transaction that only reads that key, whatever else it does. Nor does that transaction see the commit.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, type Result, type Statement } from '../../given.ts';
import { ends, type Run } from '../run.ts';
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

function keepsItsSnapshot(cluster: Run, reader: string): void {
  const results = cluster.sent(
    ({ node, message }) => node === DATABASE && (message as Result | null)?.transaction === 'r1',
  );
  const [rival] = cluster.delivered(
    ({ node, message }) => node === DATABASE && (message as Statement | null)?.transaction === 'r2',
  );
  // A database that works in batches may rightly begin r1 after r2.
  if ((results[0]?.event ?? Infinity) >= (rival?.event ?? 0)) return;
  const wrong = results.find(({ message }) => (message as Result).list?.includes('r2'));
  cluster.expect(
    wrong === undefined,
    `r1 (${reader}) read the append of r2 to x, although r2 began after the first statement of r1 had ended`,
    wrong,
    'Take the snapshot once, at the first statement of either kind. It never moves, not even if the keys that the transaction has used so far are unchanged.',
  );
}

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
      keepsItsSnapshot(cluster, reader);
    }
  }
}
