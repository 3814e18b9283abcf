// All tests of part A in their order, with their explainers.

import { explained, type LabTest, withCrashesBeforeSyncs } from '@netsplit/harness';
import { changedNo, yesAfterAnAbort } from '../changed-no.ts';
import { earlyAbort } from '../early-abort.ts';
import { groundlessAbort } from '../groundless-abort.ts';
import { hastyAnswer } from '../hasty-answer.ts';
import { hiddenYes } from '../hidden-yes.ts';
import { silentCoordinator } from '../silent-coordinator.ts';
import { silentRecord } from '../silent-record.ts';
import { rewrittenAtStart } from '../spoiled-record.ts';
import { stalledCommit } from '../stalled-commit.ts';
import { forgottenRequest } from '../unanswered-commit.ts';
import { beforeTheCut } from '../unbegun-scene.ts';
import { unreadRecord } from '../unread-record.ts';
import { lateVotes } from '../../part-a/late-votes.ts';
import { workAfterACrash } from '../../several-parts/late-work.ts';
import { missingVotes } from '../../part-a/missing-votes.ts';
import { openCommits } from '../../part-a/open-commits.ts';
import { partA } from '../../part-a.ts';
import { busyCoordinator } from '../../several-parts/steady-requests.ts';
import { silentParticipant } from '../../several-parts/long-silence.ts';
import { participantTwice } from '../../several-parts/two-restarts.ts';
import { restartBeforeAYes } from '../../part-a/restart-before-a-yes.ts';
import { stuckVoting } from '../../part-a/stuck-voting.ts';
import { oldDecision } from '../../several-parts/old-records.ts';
import { busyParticipant } from '../../several-parts/busy-nodes.ts';
import { longJournalOfA } from '../../several-parts/long-journals.ts';
import { nextVote } from '../../part-a/next-vote.ts';

export const explainedA: readonly LabTest[] = [
  ...explained(
    partA,
    groundlessAbort,
    silentRecord,
    silentCoordinator,
    stalledCommit,
    earlyAbort,
    changedNo,
    yesAfterAnAbort,
    hiddenYes,
    hastyAnswer,
  ),
  ...explained([workAfterACrash], yesAfterAnAbort),
  ...explained([withCrashesBeforeSyncs(lateVotes)], unreadRecord, stalledCommit),
  ...explained(openCommits, forgottenRequest),
  ...missingVotes,
  busyCoordinator,
  ...explained([participantTwice], rewrittenAtStart),
  ...explained([silentParticipant], beforeTheCut),
  restartBeforeAYes,
  stuckVoting,
  oldDecision,
  busyParticipant,
  longJournalOfA,
  nextVote,
];
