// The tests of part C that have explainers.

import { explained, withCrashesBeforeSyncs } from '@netsplit/harness';
import { partC } from '../../part-c.ts';
import { anOwnVoteSurvives } from '../../part-c/own-vote.ts';
import { twoCrashes } from '../../part-c/two-crashes.ts';
import { anUnsyncedLeader } from '../../part-c/unsynced-leader.ts';
import { assumedCommit } from '../assumed-commit.ts';
import { outdatedVotes } from '../counted-votes.ts';
import { unreadableJournal, unsavedCommand } from '../disk-steps.ts';
import { firstMisstep, stepBeforeStop } from '../explained.ts';
import { electionAtTheStart } from '../hasty-restarts.ts';
import { incompleteStore } from '../incomplete-stores.ts';
import { misplacedRecord, misplacedWrite } from '../journal-steps.ts';
import { loneCandidate } from '../lone-candidates.ts';
import { appliedBeforeSync, lifeWithoutSync } from '../missing-syncs.ts';
import { restartWithoutTimer } from '../missing-timers.ts';
import { bareStall } from '../random-restarts.ts';
import { voteOfAnEarlierTerm } from '../stale-votes.ts';
import { asCause, inABareStall, wrongStepAmongRestarts } from '../step-explainers.ts';
import { overdueSync } from '../unsaved-logs.ts';
import { withCauses } from './with-causes.ts';

export const explainedC = {
  first: withCauses(
    partC,
    {
      of: 'example',
      causes: [misplacedRecord, firstMisstep, incompleteStore, voteOfAnEarlierTerm],
      stops: [misplacedWrite, stepBeforeStop],
    },
    {
      of: 'property',
      causes: [
        asCause(unreadableJournal),
        asCause(assumedCommit),
        wrongStepAmongRestarts,
        bareStall,
      ],
    },
    {
      of: ['C1', 'C2'],
      causes: [asCause(unreadableJournal), asCause(unsavedCommand), electionAtTheStart],
    },
    { of: ['C10'], causes: [appliedBeforeSync] },
    { of: ['C4', 'C10'], causes: [inABareStall(restartWithoutTimer)] },
    { of: ['C10'], causes: [inABareStall(loneCandidate)] },
  ),
  ownVote: explained([anOwnVoteSurvives], outdatedVotes).map(withCrashesBeforeSyncs),
  twoCrashes: explained([twoCrashes], lifeWithoutSync),
  unsyncedLeader: explained([anUnsyncedLeader], overdueSync),
};
