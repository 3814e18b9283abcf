import type { LabTest } from '@netsplit/harness';
import { aroundAChange } from './around-a-change.ts';
import { deepLogs } from './deep-logs.ts';
import { disturbedRevocations } from './disturbed-revocations.ts';
import { endedBallots } from './ended-ballots.ts';
import { everyHole } from './every-hole.ts';
import { explainedA, explainedB, explainedE } from './explained-examples.ts';
import { barePromise, sameCommand, sameValue, voteWithoutPromise } from './kept-ballots.ts';
import { lateCrash } from './late-crash.ts';
import { laterBallots } from './later-ballots.ts';
import { leftBehind } from './left-behind.ts';
import { lonelyCandidate, lonelyProposer, lonelyRevoker } from './long-outages.ts';
import { minorityVotes } from './minority-votes.ts';
import { oddQuorums } from './odd-quorums.ts';
import { emptyValue, oddTexts } from './odd-values.ts';
import { oldLeaders } from './old-leaders.ts';
import { ownBallots } from './own-ballots.ts';
import { partC } from './part-c.ts';
import { partD } from './part-d.ts';
import { partF } from './part-f.ts';
import { patientLimits } from './patient-limits.ts';
import { quietLog } from './quiet-log.ts';
import { rareLogs } from './rare-logs.ts';
import { redirectCircle } from './redirect-circle.ts';
import { savedSlots } from './saved-slots.ts';
import { severalChanges } from './several-changes.ts';
import { sharedBallots } from './shared-ballots.ts';
import { minorityRedirect, staleRedirect } from './stale-redirect.ts';
import { statedVotes } from './stated-votes.ts';
import { suspicions } from './suspicions.ts';
import { turnBallots } from './turn-ballots.ts';
import { turnLimits } from './turn-limits.ts';
import { turnProgress } from './turn-progress.ts';
import { unevenQuorums } from './uneven-quorums.ts';
import { unknownChoices } from './unknown-choices.ts';
import { unseenChanges } from './unseen-changes.ts';
import { waitingRequests } from './waiting-requests.ts';

export const tests: readonly LabTest[] = [
  ...explainedA,
  ...ownBallots,
  lonelyProposer,
  sameValue,
  ...laterBallots,
  emptyValue,
  waitingRequests,
  ...explainedB,
  ...quietLog,
  ...oldLeaders,
  everyHole,
  ...endedBallots,
  staleRedirect,
  minorityRedirect,
  lonelyCandidate,
  redirectCircle,
  ...rareLogs,
  barePromise,
  sameCommand,
  ...leftBehind,
  ...deepLogs,
  oddTexts,
  ...savedSlots,
  ...minorityVotes,
  statedVotes,
  sharedBallots,
  ...partC,
  unevenQuorums,
  ...oddQuorums,
  ...partD,
  ...unseenChanges,
  ...aroundAChange,
  ...severalChanges,
  ...explainedE,
  ...unknownChoices,
  ...turnProgress,
  ...disturbedRevocations,
  lonelyRevoker,
  voteWithoutPromise,
  ...turnLimits,
  ...turnBallots,
  ...partF,
  lateCrash,
  ...suspicions,
  ...patientLimits,
];
