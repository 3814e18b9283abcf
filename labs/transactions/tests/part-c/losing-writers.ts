// Part C. Under snapshots, a writer that will not commit still reads its snapshot, and is in the way of no other one.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, PATIENCE_MS, type Result } from '../../given.ts';
import { ends } from '../run.ts';
import { play, SNAPSHOTS } from './schedules.ts';

const { reading } = SNAPSHOTS;

export const losingWriters: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'C18',
    title: 'snapshots: a read after an own append still shows the snapshot',
    reading,
    guide: 'First make C8 pass.',
    run: async (subject) => {
      const { cluster } = await play(
        subject,
        SNAPSHOTS,
        ['append x, read x', 0, 100],
        ['append x', 20, 0],
      );
      // r1 loses, so its answer has no reads. Only the result of the statement shows the list.
      for (const act of cluster.sent(({ node }) => node === DATABASE)) {
        const { transaction, number, list } = act.message as Result;
        if (transaction !== 'r1' || number !== 1 || list === null) continue;
        cluster.expect(
          !list.includes('r2'),
          `r1 (append x, read x) read ${JSON.stringify(list)}, although r2 began after the first statement of r1`,
          act,
          'A read after an own append gives the list of the snapshot, and then the own name. This also holds for a transaction that will be aborted: its client acts on the read.',
        );
      }
    },
  }),
  labTest<Transactions>({
    id: 'C19',
    title: 'snapshots: an append that never commits aborts no other transaction',
    reading,
    guide: 'First make C10 pass.',
    run: async (subject) => {
      const open = await play(
        subject,
        SNAPSHOTS,
        ['append x', 0, 200, 'rollback'],
        ['append x', 20, 0],
      );
      for (const one of open.asked.slice(1))
        await ends(
          open.cluster,
          one,
          'committed',
          'its only rival r1 never committed',
          'The first committer wins, not the first to append. Only a committed version after the snapshot is a conflict: an open transaction may still roll back.',
        );
      // r1 loses x to r2. r3 takes its snapshot before that, and appends to y long after.
      const { cluster, asked } = await play(
        subject,
        SNAPSHOTS,
        ['append y, append x', 0, 100],
        ['append x', 150, 0],
        ['read z, append y', 20, 2 * PATIENCE_MS],
      );
      if (asked[0]?.response?.kind !== 'aborted') return;
      for (const one of asked.slice(2))
        await ends(
          cluster,
          one,
          'committed',
          'the only other append to y was that of the aborted r1',
          'A commit that fails leaves no version and no timestamp at any key. Check all keys first, and change them only if none has a conflict.',
        );
    },
  }),
];
