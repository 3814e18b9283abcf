import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { play, SNAPSHOTS } from './schedules.ts';

export const oldVersions = labTest<Transactions>({
  id: 'C13',
  title: 'snapshots: the first committer also wins on a key with older versions',
  reading: SNAPSHOTS.reading,
  guide: SNAPSHOTS.guide,
  run: async (subject) => {
    await play(
      subject,
      SNAPSHOTS,
      ['append x', 0, 0],
      ['append x', 20, 0],
      ['read x, append x', 40, 100],
      ['read x, append x', 60, 0],
    );
  },
});
