import type { LabTest } from '@netsplit/harness';
import { aBareMajority } from './bare-majority.ts';
import { changeLimits } from './change-limits.ts';
import { changeRequests } from './change-requests.ts';
import { aClientReads } from './client-reads.ts';
import { aClientMovesOn } from './client-search.ts';
import { commitLimits } from './commit-limits.ts';
import { aConflictDeletesTheRest } from './deleted-entries.ts';
import { earlyReads } from './early-reads.ts';
import { everyRun } from './every-run.ts';
import { explainedScenes } from './explained-scenes.ts';
import { failedTransfers } from './failed-transfers.ts';
import { freshTimeouts } from './fresh-timeouts.ts';
import { aTermWithoutAVote } from './heard-term.ts';
import { aConfigurationAfterASnapshot } from './kept-configuration.ts';
import { aLaggingFollowerRefusesVotes } from './lagging-voter.ts';
import { entriesInASnapshot, lateEntriesOfAnOldTerm } from './late-entries.ts';
import { aLateHeartbeat } from './late-heartbeat.ts';
import { lateRetries } from './late-retries.ts';
import { aTargetFallsBehind } from './late-transfer.ts';
import { latestConfiguration } from './latest-configuration.ts';
import { aNewcomerLeads } from './newcomer-leads.ts';
import { aVoteIsNoPreVote, oldRequests } from './old-elections.ts';
import { anOpenOutcome } from './open-outcome.ts';
import { outdatedMembers } from './outdated-members.ts';
import { anOwnVoteSurvives } from './own-vote.ts';
import { aRefusalBringsATerm, aSnapshotReplyBringsATerm } from './later-terms.ts';
import { aSnapshotHasAllKeys } from './many-keys.ts';
import { pendingConfigurations } from './pending-configurations.ts';
import { promiseEffects } from './promise-effects.ts';
import { proposalAnswers } from './proposal-answers.ts';
import { standsAfterCheckQuorum } from './quorum-loss.ts';
import { aReadDuringAChange } from './read-during-change.ts';
import { readMajorities } from './read-majorities.ts';
import { aRefusalHasTheRound, theFirstMissingIndex } from './refusal-fields.ts';
import { refusalsCount } from './refusing-follower.ts';
import { aRemovedFollowerConfirmsNothing, removedMembers } from './removed-members.ts';
import { replacedEntries } from './replaced-entries.ts';
import { restartedLogs } from './restarted-logs.ts';
import { restartedSnapshots } from './restarted-snapshots.ts';
import { rivalCandidates } from './rival-candidates.ts';
import { matchIndexBeginsAtZero } from './second-reign.ts';
import { theLastVoteCounts } from './second-vote.ts';
import { slowSnapshots, snapshotRepliesCount } from './slow-snapshots.ts';
import { aCopyIsASignOfLife, snapshotArrivals } from './snapshot-arrivals.ts';
import { snapshotBounds } from './snapshot-bounds.ts';
import { aSnapshotBeforeOldEntries } from './snapshot-reply.ts';
import { termNumbers } from './term-numbers.ts';
import { aBoundedLog, aCommitPassesTheLimit } from './trailing-entries.ts';
import { transferElections } from './transfer-elections.ts';
import { transferLimits } from './transfer-limits.ts';
import { twoCrashes } from './two-crashes.ts';
import { aVoteAfterASnapshot, aVoteAfterItsTerm } from './vote-after-term.ts';
import { aLongOutage } from './waiting-clients.ts';

export const tests: readonly LabTest[] = [
  ...explainedScenes.A,
  ...everyRun.A,
  termNumbers,
  oldRequests,
  freshTimeouts,
  aRefusalBringsATerm,
  ...rivalCandidates,
  ...explainedScenes.B,
  ...everyRun.B,
  aConflictDeletesTheRest,
  ...explainedScenes.catchingUp,
  lateEntriesOfAnOldTerm,
  theFirstMissingIndex,
  anOpenOutcome,
  ...commitLimits,
  ...proposalAnswers,
  matchIndexBeginsAtZero,
  ...explainedScenes.lostBurst,
  ...explainedScenes.C,
  ...everyRun.C,
  aTermWithoutAVote,
  replacedEntries,
  ...restartedLogs.C,
  anOwnVoteSurvives,
  twoCrashes,
  theLastVoteCounts,
  aVoteAfterItsTerm,
  ...explainedScenes.D,
  ...snapshotArrivals,
  snapshotBounds,
  entriesInASnapshot,
  ...slowSnapshots,
  aSnapshotBeforeOldEntries,
  ...explainedScenes.installedVote,
  ...restartedLogs.D,
  ...explainedScenes.snapshotSenders,
  aBoundedLog,
  ...restartedSnapshots,
  aCommitPassesTheLimit,
  aSnapshotReplyBringsATerm,
  aSnapshotHasAllKeys,
  aCopyIsASignOfLife,
  aVoteAfterASnapshot,
  ...explainedScenes.E1,
  aBareMajority,
  aVoteIsNoPreVote,
  standsAfterCheckQuorum,
  ...promiseEffects,
  ...explainedScenes.E2,
  ...changeLimits,
  ...latestConfiguration,
  ...pendingConfigurations,
  ...removedMembers,
  aConfigurationAfterASnapshot,
  ...changeRequests,
  ...outdatedMembers,
  refusalsCount,
  ...explainedScenes.E3,
  failedTransfers,
  aTargetFallsBehind,
  ...transferElections,
  ...transferLimits.E3,
  ...explainedScenes.F,
  aClientMovesOn,
  ...lateRetries,
  aLongOutage,
  ...explainedScenes.F2,
  ...readMajorities,
  aLateHeartbeat,
  aReadDuringAChange,
  snapshotRepliesCount,
  aRefusalHasTheRound,
  aNewcomerLeads,
  ...earlyReads,
  aRemovedFollowerConfirmsNothing,
  aLaggingFollowerRefusesVotes,
  ...transferLimits.F2,
  aClientReads,
];
