// All tests of part D in their order, with their explainers.

import { explained, explainedTest, type LabTest } from '@netsplit/harness';
import { abortedButRead } from '../aborted-but-read.ts';
import { commitTimestamp, erasedWrite, wrongRead } from '../commit-timestamp.ts';
import { lostAppend } from '../missed-append.ts';
import { actsOnACopy, stopsAtItsStart } from '../mistaken-reply.ts';
import { silentClients } from '../unbegun-scene.ts';
import { abortedAlone } from '../without-a-rival.ts';
import { wrongRollForward } from '../wrong-roll-forward.ts';
import { foreignLocks } from '../../part-d/foreign-locks.ts';
import { lateCleanUps } from '../../part-d/late-clean-ups.ts';
import { silentOracle } from '../../part-d/silent-oracle.ts';
import { latePrewrite } from '../../part-d/late-prewrite.ts';
import { longRunsOfD } from '../../several-parts/long-runs.ts';
import { ownLocks } from '../../part-d/own-locks.ts';
import { partD } from '../../part-d.ts';
import { rowRaces } from '../../part-d/row-races.ts';
import { lostRelease, secondaryLocks } from '../../part-d/secondary-locks.ts';
import { busyClientOfD } from '../../several-parts/steady-requests.ts';
import { stuckNeighbourOfD } from '../../several-parts/stuck-neighbours.ts';
import { changedPrimary } from '../../part-d/changed-primary.ts';
import { patientRelease } from '../../part-d/patient-release.ts';
import { oldSnapshotOfD } from '../../several-parts/old-records.ts';
import { silentWriterOfD } from '../../several-parts/silent-links.ts';
import { busyCleaner } from '../../several-parts/busy-nodes.ts';
import { freshTimestamps } from '../../part-d/fresh-timestamps.ts';
import { manyRows } from '../../part-d/many-rows.ts';
import { youngLocks } from '../../part-d/young-locks.ts';
import { patientWriterOfD } from '../../several-parts/early-give-up.ts';
import { ownClientOfD } from '../../several-parts/own-client.ts';

export const explainedD: readonly LabTest[] = [
  ...explained(partD, abortedAlone, stopsAtItsStart, actsOnACopy, commitTimestamp, erasedWrite).map(
    (test) =>
      test.id === 'D6' ? explainedTest(test, abortedButRead, commitTimestamp, erasedWrite) : test,
  ),
  ...foreignLocks,
  latePrewrite,
  ...explained(rowRaces, abortedButRead, wrongRollForward, lostAppend),
  ...longRunsOfD,
  ...secondaryLocks,
  busyClientOfD,
  ...lateCleanUps,
  ...explained([silentOracle], wrongRead),
  ownLocks,
  ...explained([stuckNeighbourOfD], silentClients),
  lostRelease,
  ...changedPrimary,
  patientRelease,
  oldSnapshotOfD,
  silentWriterOfD,
  busyCleaner,
  freshTimestamps,
  patientWriterOfD,
  ownClientOfD,
  manyRows,
  youngLocks,
];
