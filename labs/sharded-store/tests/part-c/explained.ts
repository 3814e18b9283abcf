// Tests of part C with the explainers that fit their scenes.

import { explained, explainedStops } from '@netsplit/harness';
import { differingServers } from '../causes/differing-servers.ts';
import { earlyCopy } from '../causes/early-copy.ts';
import { earlyServes } from '../causes/early-serves.ts';
import { endedSending } from '../causes/ended-sending.ts';
import { asksItsOwnGroup, confirmedByItself, sentWithoutKey } from '../causes/first-data.ts';
import { firstDouble } from '../causes/first-double.ts';
import { firstMove } from '../causes/first-move.ts';
import { hastyConfiguration } from '../causes/hasty-configuration.ts';
import { ignoredRequest } from '../causes/idle-steps.ts';
import { lastingRefusal } from '../causes/lasting-refusal.ts';
import { lateResult } from '../causes/late-result.ts';
import { lostAppend } from '../causes/lost-append.ts';
import { missedConfiguration, overtakenConfiguration, stuckStep } from '../causes/move-steps.ts';
import { onlyIn } from '../causes/only-in.ts';
import { repeatedConfiguration } from '../causes/repeated-configuration.ts';
import { appendAgain, renumberedPut } from '../causes/repeated-write.ts';
import { staleCopy } from '../causes/stale-copy.ts';
import { unspokenMove, untoldConfiguration } from '../causes/unbegun-move.ts';
import { asksOneOnly } from '../causes/unserved-client.ts';
import { untakenConfiguration } from '../causes/untaken-configuration.ts';
import { vanishedValue } from '../causes/vanished-value.ts';
import { withheldShard } from '../causes/withheld-shard.ts';
import { silentWorker, stuckWorker } from '../causes/working-server.ts';
import { doubledAppend, writeSteps } from '../causes/write-steps.ts';
import { servedAfterStop, stoppedUnserved } from '../causes/wrong-owner.ts';
import { servedTwice, servedWithoutLog } from '../causes/wrong-takeover.ts';
import { wrongWrite } from '../causes/wrong-write.ts';
import { partC } from '../part-c.ts';
import { unusualKeysMove } from '../several-parts/any-text.ts';
import { farBehind, largeShard } from '../several-parts/crowds.ts';
import { lateEntries, outdatedRefusal } from '../several-parts/lagging-servers.ts';
import { movingAnswers } from '../several-parts/last-answers.ts';
import { longScenes } from '../several-parts/long-scenes.ts';
import { answersTravelOn, emptyAnswerMoves } from '../several-parts/repeated-writes.ts';
import { crossingMoves } from './crossing-moves.ts';
import { fullRestart } from './full-restart.ts';
import { hasLongTexts } from './long-texts.ts';
import { lostEntries } from './lost-entries.ts';
import { oldCopy } from './old-copy.ts';

export const firstMoves = explained(
  explainedStops(partC, hastyConfiguration),
  wrongWrite,
  earlyCopy,
  earlyServes,
  servedAfterStop,
  stoppedUnserved,
  onlyIn(['C1', 'C2'], confirmedByItself),
  firstMove,
  servedWithoutLog,
  servedTwice,
  missedConfiguration,
  overtakenConfiguration,
  endedSending,
  untoldConfiguration,
  lastingRefusal,
  onlyIn(['C1', 'C2'], untakenConfiguration),
  onlyIn(['C1', 'C2'], asksItsOwnGroup),
  onlyIn(['C1'], sentWithoutKey),
  onlyIn(['C3'], doubledAppend),
  onlyIn(['C3', 'C4'], firstDouble),
  onlyIn(['C3'], differingServers),
  onlyIn(['C3'], staleCopy),
  onlyIn(['C3'], lostAppend),
  onlyIn(['C3'], stuckStep),
  onlyIn(['C3', 'C4'], writeSteps),
  onlyIn(['C5', 'C8'], withheldShard),
  onlyIn(['C7'], vanishedValue),
  onlyIn(['C8'], appendAgain),
);

export const movesUnderLoad = explained(
  longScenes,
  asksOneOnly,
  wrongWrite,
  servedTwice,
  repeatedConfiguration,
  endedSending,
  untoldConfiguration,
  unspokenMove,
  onlyIn(['C11'], untakenConfiguration),
  onlyIn(['C11'], stuckWorker),
  onlyIn(['C11'], silentWorker),
  onlyIn(['C11'], lateResult),
  onlyIn(['C14'], writeSteps),
);

export const doubledShard = explained([lateEntries], servedTwice);

export const travellingAnswers = explained([answersTravelOn], renumberedPut, writeSteps);

export const waitingGroups = explained([crossingMoves], ignoredRequest, endedSending);

export const unusualShards = explained(
  [unusualKeysMove, emptyAnswerMoves, largeShard],
  endedSending,
  (cluster, violation, test) =>
    hasLongTexts(cluster) ? undefined : writeSteps(cluster, violation, test),
);

export const lateGroup = explained([farBehind], untoldConfiguration, withheldShard, endedSending);

export const lostSteps = explained([lostEntries], endedSending, (cluster, violation, test) => {
  const step = stuckStep(cluster, violation, test);
  return step && { ...step, advice: `${String(test.guide)} ${step.advice}` };
});

export const mergedAnswers = explained(movingAnswers, firstDouble, writeSteps);

export const keptCopy = explained([oldCopy], withheldShard);

export const laggingServer = explained([outdatedRefusal], endedSending);

export const restartedGroups = explained([fullRestart], endedSending);
