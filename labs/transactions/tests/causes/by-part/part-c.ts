// All tests of part C in their order, with their explainers.

import { explained, explainedTest, type LabTest } from '@netsplit/harness';
import { changedRead } from '../changed-read.ts';
import { conflictingLocks } from '../conflicting-locks.ts';
import { brokenSnapshot, missedDeadlock } from '../database-traffic.ts';
import { waitsForAFreeLock } from '../free-lock.ts';
import { earlyOwnAppend } from '../own-append.ts';
import { unfinishedStatement } from '../unfinished-statement.ts';
import { abortedAlone, missedAlone, waitsAlone } from '../without-a-rival.ts';
import { longSchedules } from '../../part-c/long-schedules.ts';
import { losingWriters } from '../../part-c/losing-writers.ts';
import { manyWaiters } from '../../part-c/many-waiters.ts';
import { oldVersions } from '../../part-c/old-versions.ts';
import { partC } from '../../part-c.ts';
import { waitingUpgrade } from '../../part-c/waiting-upgrade.ts';
import { wholeKeys } from '../../part-c/whole-keys.ts';
import { oldSnapshotOfC } from '../../several-parts/old-records.ts';
import { busyDatabase } from '../../several-parts/busy-nodes.ts';
import { groupCommits } from '../../part-c/group-commit.ts';
import { manyKeys } from '../../part-c/many-keys.ts';

export const explainedC: readonly LabTest[] = [
  ...explained(
    partC,
    abortedAlone,
    missedAlone,
    unfinishedStatement,
    waitsAlone,
    earlyOwnAppend,
    brokenSnapshot,
    conflictingLocks,
    missedDeadlock,
    waitsForAFreeLock,
  ).map((test) => {
    if (test.id === 'C5')
      return explainedTest(test, changedRead, missedDeadlock, waitsForAFreeLock);
    return test.id === 'C11' ? explainedTest(test, abortedAlone) : test;
  }),
  oldVersions,
  ...explained(longSchedules, abortedAlone),
  ...manyWaiters,
  ...losingWriters,
  ...explained([waitingUpgrade], waitsForAFreeLock),
  oldSnapshotOfC,
  busyDatabase,
  ...groupCommits,
  ...wholeKeys,
  ...manyKeys,
];
