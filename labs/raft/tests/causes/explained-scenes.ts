// Tests with the explainers of their failures. They are joined here, so that a changed explainer makes the mutants' record stale
// for these examples only: not for the properties of their modules, nor for all of index.ts.

import { explained, explainedStops, type LabTest } from '@netsplit/harness';
import { catchingUp } from '../part-b/catching-up.ts';
import { aCommandDuringOldEntries, commitLimits } from '../part-b/commit-limits.ts';
import { firstMisstep, stepBeforeStop } from './explained.ts';
import { aVoteOutlivesAnInstallation } from '../part-d/installed-vote.ts';
import { incompleteStore } from './incomplete-stores.ts';
import { misplacedRecord, misplacedWrite } from './journal-steps.ts';
import { aLostBurst } from '../part-b/lost-burst.ts';
import { lostSnapshot } from './lost-snapshot.ts';
import { outdatedVotes } from './counted-votes.ts';
import { anOwnVoteSurvives } from '../part-c/own-vote.ts';
import { partA } from '../part-a.ts';
import { partB } from '../part-b.ts';
import { partC } from '../part-c.ts';
import { partD } from '../part-d.ts';
import { partE1 } from '../part-e1.ts';
import { partE2 } from '../part-e2.ts';
import { partE3 } from '../part-e3.ts';
import { partF } from '../part-f.ts';
import { partF2 } from '../part-f2.ts';
import { refusals } from '../part-b/refusals.ts';
import { refusedCommit } from './early-commit.ts';
import { restartedLogs } from '../several-parts/restarted-logs.ts';
import { matchIndexBeginsAtZero } from '../part-b/second-reign.ts';
import { snapshotSenders } from '../part-d/snapshot-senders.ts';
import { snapshotMisstep } from './snapshot-steps.ts';
import { aSnapshotBeforeOldEntries } from '../part-d/snapshot-reply.ts';
import { aBoundedLog, aCommitPassesTheLimit } from '../part-d/trailing-entries.ts';
import { wrongTimeouts } from './timeout-ranges.ts';
import { unsentEntry } from './unsent-entries.ts';

const withStops = (tests: readonly LabTest[]): readonly LabTest[] =>
  explainedStops(tests, misplacedWrite, stepBeforeStop);

export const explainedScenes = {
  A: explained(withStops(partA), firstMisstep, outdatedVotes, wrongTimeouts),
  B: explained(withStops(partB), firstMisstep, wrongTimeouts),
  C: explained(withStops(partC), misplacedRecord, firstMisstep, incompleteStore),
  D: explained(withStops(partD), misplacedRecord, firstMisstep, lostSnapshot, snapshotMisstep),
  E1: explained(partE1, firstMisstep),
  E2: explained(partE2, firstMisstep),
  E3: explained(partE3, firstMisstep),
  F: explained(partF, firstMisstep),
  F2: explained(partF2, firstMisstep),
  catchingUp: explained(catchingUp, unsentEntry),
  commitLimits: explained(commitLimits, firstMisstep),
  oldEntries: explained([aCommandDuringOldEntries], firstMisstep),
  secondReign: explained([matchIndexBeginsAtZero], wrongTimeouts),
  lostBurst: explained([aLostBurst], unsentEntry),
  refusals: explained(refusals, refusedCommit),
  ownVote: explained([anOwnVoteSurvives], outdatedVotes),
  installedVote: explained([aVoteOutlivesAnInstallation], lostSnapshot),
  restartedLogs: explained(restartedLogs.D, misplacedRecord),
  boundedLog: explained([aBoundedLog], incompleteStore),
  passedLimit: explained([aCommitPassesTheLimit], incompleteStore),
  snapshotReply: explained([aSnapshotBeforeOldEntries], snapshotMisstep),
  snapshotSenders: explained(snapshotSenders, lostSnapshot, unsentEntry),
};
