import type { LabTest } from '@netsplit/harness';
import { anyDelivery } from './any-delivery.ts';
import { anyStep } from './any-step.ts';
import { closeTimestamps } from './close-timestamps.ts';
import { fiveParticipants } from './five-participants.ts';
import { foreignLocks } from './foreign-locks.ts';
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
import { rowRaces } from './row-races.ts';
import { serviceMemory } from './service-memory.ts';
import { slowProposal } from './slow-proposal.ts';
import { nobodyIsUncertain } from './uncertain.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  workAfterACrash,
  lateVotes,
  ...openCommits,
  ...partB,
  workAfterHelp,
  lastSurvivor,
  lateHelp,
  fiveParticipants,
  nobodyIsUncertain,
  ...partC,
  oldVersions,
  ...longSchedules,
  ...partD,
  ...foreignLocks,
  latePrewrite,
  ...rowRaces,
  ...longRunsOfD,
  ...partE,
  serviceMemory,
  ...partF,
  ...closeTimestamps,
  slowProposal,
  lateWriter,
  ...longRunsOfF,
  ...partG,
  ...groupProgress,
  growingLoad,
  ...anyDelivery,
  movedReadLock,
  ...anyStep,
  ...longRunsOfG,
  ...groupCorners,
];
