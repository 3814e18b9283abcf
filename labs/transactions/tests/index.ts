import type { LabTest } from '@netsplit/harness';
import { anyDelivery } from './any-delivery.ts';
import { anyStep } from './any-step.ts';
import { closeTimestamps } from './close-timestamps.ts';
import { fiveParticipants } from './five-participants.ts';
import { foreignLocks } from './foreign-locks.ts';
import { greatestProposal } from './greatest-proposal.ts';
import { groupCorners } from './group-corners.ts';
import { groupProgress } from './group-progress.ts';
import { growingLoad } from './growing-load.ts';
import { lastSurvivor } from './last-survivor.ts';
import { lateHelp } from './late-help.ts';
import { latePrewrite } from './late-prewrite.ts';
import { lateVotes } from './late-votes.ts';
import { workAfterACrash, workAfterHelp } from './late-work.ts';
import { lateWriter } from './late-writer.ts';
import { longRunsOfD, longRunsOfF, longRunsOfG } from './long-runs.ts';
import { longSchedules } from './long-schedules.ts';
import { losingWriters } from './losing-writers.ts';
import { manyWaiters } from './many-waiters.ts';
import { missingVotes } from './missing-votes.ts';
import { movedReadLock } from './moved-read-lock.ts';
import { oldVersions } from './old-versions.ts';
import { openCommits } from './open-commits.ts';
import { partA } from './part-a.ts';
import { partB } from './part-b.ts';
import { partC } from './part-c.ts';
import { partD } from './part-d.ts';
import { partE } from './part-e.ts';
import { partF } from './part-f.ts';
import { partG } from './part-g.ts';
import { resumedSaga } from './resumed-saga.ts';
import { rowRaces } from './row-races.ts';
import { secondaryLocks } from './secondary-locks.ts';
import { serviceMemory } from './service-memory.ts';
import { slowProposal } from './slow-proposal.ts';
import { stuckHolders } from './stuck-holders.ts';
import { nobodyIsUncertain } from './uncertain.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  workAfterACrash,
  lateVotes,
  ...openCommits,
  ...missingVotes,
  ...partB,
  workAfterHelp,
  lastSurvivor,
  lateHelp,
  fiveParticipants,
  nobodyIsUncertain,
  ...partC,
  oldVersions,
  ...longSchedules,
  ...manyWaiters,
  ...losingWriters,
  ...partD,
  ...foreignLocks,
  latePrewrite,
  ...rowRaces,
  ...longRunsOfD,
  ...secondaryLocks,
  ...partE,
  serviceMemory,
  resumedSaga,
  ...partF,
  ...closeTimestamps,
  slowProposal,
  lateWriter,
  ...longRunsOfF,
  greatestProposal,
  ...partG,
  ...groupProgress,
  growingLoad,
  ...anyDelivery,
  movedReadLock,
  ...anyStep,
  ...longRunsOfG,
  ...groupCorners,
  ...stuckHolders,
];
