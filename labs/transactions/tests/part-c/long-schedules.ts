// Part C. Schedules with more than ten transactions.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { isolation } from '../history.ts';
import { ends } from '../run.ts';
import { idleSnapshot } from './idle-client.ts';
import { prunedVersions } from './pruned-versions.ts';
import { LOCKS, type Planned, play, SNAPSHOTS } from './schedules.ts';

const RIVALS = 12;
const LATER_COMMITS = 24;

function planned(length: number, one: (at: number) => Planned): Planned[] {
  return Array.from({ length }, (_, at) => one(at));
}

export const longSchedules: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'C14',
    title: 'locks: a cycle of twelve waits costs one transaction, and a line of twelve none',
    reading: LOCKS.reading,
    guide:
      'Follow the waits as far as they go. Abort a transaction only if they lead back to it, however many transactions wait.',
    run: async (subject) => {
      const ring = await play(
        subject,
        LOCKS,
        ...planned(RIVALS, (at) => [`append x${at}, append x${(at + 1) % RIVALS}`, 2 * at, 50]),
      );
      const aborted = ring.asked.filter(({ response }) => response?.kind === 'aborted');
      ring.cluster.expect(
        aborted.length <= 1,
        `${aborted.length} transactions of one cycle were aborted, but one abort ends their deadlock`,
        aborted.at(-1),
      );
      const line = await play(subject, LOCKS, ...planned(RIVALS, (at) => ['append x', 2 * at, 50]));
      for (const one of line.asked)
        await ends(line.cluster, one, 'committed', 'there was no deadlock');
      // Each transaction finds all earlier ones waiting, so the last search follows the whole chain.
      const chain = await play(
        subject,
        LOCKS,
        ['append x0', 0, 500],
        ...planned(RIVALS, (at) => [`append x${at + 1}, append x${at}`, 2 * (at + 1), 50]),
      );
      for (const one of chain.asked)
        await ends(
          chain.cluster,
          one,
          'committed',
          `there was no deadlock. ${RIVALS} transactions each waited for the one before, and r1 waited for none`,
        );
    },
  }),
  labTest<Transactions>({
    id: 'C15',
    title: 'snapshots: a slow transaction keeps its snapshot and its conflict over many commits',
    reading: SNAPSHOTS.reading,
    guide: SNAPSHOTS.guide,
    run: async (subject) => {
      const advice = `${LATER_COMMITS} transactions committed while slow ones were open. Keep all versions of all keys, and compare timestamps as numbers: as texts, '10' is less than '2'.`;
      await play(
        subject,
        { ...SNAPSHOTS, rule: isolation('snapshot-isolation', advice) },
        ['append y', 0, 0],
        ['append y', 10, 0],
        ['read x, read y', 20, 400],
        ['read z, append z', 22, 200],
        ['read z, append z', 30, 0],
        ...planned(LATER_COMMITS, (at) => ['append x, append y', 40 + 10 * at, 0]),
        // The oldest open snapshot is not the only one.
        ['read y, read x', 105, 100],
      );
      await idleSnapshot(subject);
      await prunedVersions(subject);
    },
  }),
];
