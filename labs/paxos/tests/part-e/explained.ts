// The tests of part E, with the explanations of their failures.

import { explained, type LabTest } from '@netsplit/harness';
import { disturbedRevocations } from './disturbed-revocations.ts';
import { duellingRevokers } from '../causes/duelling-revokers.ts';
import { answeredTooEarly, appliedTooEarly } from '../causes/early-turns.ts';
import { answerWithoutItsSlot, leftOutAfterARestart } from '../causes/turn-results.ts';
import { storeAfterARestart } from '../causes/restarted-store.ts';
import { slotUsedAgain } from '../causes/forgetful-owner.ts';
import { ruleAndGuide, withGuide } from '../causes/guides.ts';
import { voteWithoutPromise } from '../several-parts/kept-ballots.ts';
import { whoIsBehind, whyNoTurn } from '../causes/log-stalls.ts';
import { lonelyRevoker } from '../several-parts/long-outages.ts';
import { firstCommand } from '../causes/first-command.ts';
import { behindWithoutLoss, nothingSaved } from '../causes/missing-steps.ts';
import { getOfAnOwner } from '../several-parts/saved-gets.ts';
import { lostTurns } from './lost-turns.ts';
import { keptPromises } from './turns-by-hand.ts';
import { oldVoteOfAnOwner } from '../several-parts/old-votes.ts';
import { voterTwice } from '../several-parts/two-restarts.ts';
import { startOfAVoter } from '../several-parts/interrupted-starts.ts';
import { firstSlotMisstep, unfinishedOwnSlot } from '../causes/slot-missteps.ts';
import { partE } from '../part-e.ts';
import { turnBallots } from './turn-ballots.ts';
import { turnLimits } from './turn-limits.ts';
import { turnProgress } from './turn-progress.ts';
import { unknownChoices } from './unknown-choices.ts';

const specialCases = [
  ...unknownChoices,
  ...turnProgress,
  ...disturbedRevocations,
  lonelyRevoker,
  voteWithoutPromise,
  ...turnLimits,
  ...turnBallots,
  oldVoteOfAnOwner,
  getOfAnOwner,
  keptPromises,
  lostTurns,
  voterTwice,
  startOfAVoter,
];

export const explainedE: readonly LabTest[] = [
  ...explained(
    partE,
    appliedTooEarly,
    answerWithoutItsSlot,
    answeredTooEarly,
    slotUsedAgain,
    firstSlotMisstep,
    storeAfterARestart,
    withGuide(leftOutAfterARestart),
    duellingRevokers,
    unfinishedOwnSlot,
    behindWithoutLoss,
    whoIsBehind,
    whyNoTurn,
    firstCommand,
    nothingSaved,
    ruleAndGuide,
  ),
  ...explained(
    specialCases,
    appliedTooEarly,
    answerWithoutItsSlot,
    answeredTooEarly,
    slotUsedAgain,
    firstSlotMisstep,
    duellingRevokers,
    unfinishedOwnSlot,
    nothingSaved,
    leftOutAfterARestart,
    storeAfterARestart,
    withGuide(whyNoTurn),
    ruleAndGuide,
  ),
];
