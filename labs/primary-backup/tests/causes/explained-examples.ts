// The examples that most mistakes fail first, with the explanations that fit their part.

import { explained as explainedWithRules, explainedStops, explainedTest } from '@netsplit/harness';
import { chainPlaces } from '../part-c/chain-places.ts';
import { quickRestarts } from '../part-c/quick-restarts.ts';
import { missingFields } from './fields-of-a-view.ts';
import { clientWithoutAChain, slowNewHead } from './late-commands.ts';
import { answerOfAnotherClient } from './mixed-clients.ts';
import { misplacedNewcomer } from './order-of-a-chain.ts';
import { copyOfTheTail } from './new-tail.ts';
import { lostWithTheMiddle, repeatedAppend } from './chain-writes.ts';
import { overlookedValue } from './overlooked-value.ts';
import { copyOfNoState, unsentValues } from './unsent-state.ts';
import { noSecondView, overlookedIdleServer, ownBackup, silentBackup } from './choice-of-backup.ts';
import { answerOnlyToARetry, changingAttempts, requestIdAsNumber } from './client-attempts.ts';
import { timerWithoutARequest } from './idle-timer.ts';
import { clientWithAPart } from './client-with-a-part.ts';
import { earlyMaster } from './early-master.ts';
import { valueOfAnotherWrite } from './foreign-answers.ts';
import { timeAsDelay } from './late-timer.ts';
import { emptyAfterRestart, keptPlace } from './restarted-member.ts';
import { needlessCopy, noNewPlace, slowRepair } from './slow-repair.ts';
import { skippedWrite } from './skipped-write.ts';
import { stuckNumbers } from './stuck-numbers.ts';
import { leftoverWrite } from './earlier-place.ts';
import { explained, inTests } from './explained.ts';
import { explainedProperties } from './explained-properties.ts';
import { noServerAsked, noWriteAfterTheCopy } from './first-commands.ts';
import {
  copyWithoutOutput,
  missedAsBackup,
  readAfterTheLease,
  readAfterTheReturn,
  readWithoutState,
} from './missing-writes.ts';
import { partA } from '../part-a.ts';
import { partB } from '../part-b.ts';
import { partC } from '../part-c.ts';
import { partD } from '../part-d.ts';
import { similarWrites } from '../part-d/similar-writes.ts';
import { missedRead, stuckRound, unaskedServers, tooFewServers } from './register-rounds.ts';
import { firstWrongAnswer, restartedPrimary, wayOfTheAnswer } from './scripted-answers.ts';
import { secondServers } from '../several-parts/second-servers.ts';
import {
  lostBetweenServers,
  noFirstLineUp,
  stuckCommand,
  stuckLineUp,
  stuckQueue,
} from './stall-advice.ts';
import { lostState } from '../several-parts/state-transfer.ts';

export const explainedA = explained(
  explainedWithRules(partA, missingFields, ownBackup, timeAsDelay),
  noFirstLineUp,
  silentBackup,
  stuckLineUp,
  inTests(['A1'], noSecondView),
  inTests(['A2', 'A3', 'A4', 'A7'], overlookedIdleServer),
  inTests(['A6'], restartedPrimary),
);

export const explainedB = explained(
  [
    ...explainedWithRules(
      explainedStops(partB, timerWithoutARequest),
      clientWithAPart,
      timeAsDelay,
      inTests(['B10'], stuckNumbers),
      inTests(['B1'], noServerAsked),
      inTests(['B2'], copyWithoutOutput),
      inTests(['B5'], changingAttempts),
      inTests(['B7'], answerOfAnotherClient),
      inTests(['B9'], answerOnlyToARetry),
      inTests(['B9'], requestIdAsNumber),
    ),
    lostState,
  ],
  stuckLineUp,
  inTests(['B2', 'B3'], unsentValues),
  stuckCommand,
  stuckQueue,
  inTests(['B1'], firstWrongAnswer),
  inTests(['B2', 'B3'], missedAsBackup),
);

export const explainedC = explained(
  [
    ...explainedWithRules(
      explainedStops(partC, timerWithoutARequest),
      clientWithAPart,
      timeAsDelay,
      inTests(['C1'], noServerAsked),
    ),
    ...chainPlaces,
    ...secondServers.C,
  ],
  noFirstLineUp,
  misplacedNewcomer,
  inTests(['C3'], lostBetweenServers),
  inTests(['C5'], lostWithTheMiddle),
  inTests(['C3', 'C4', 'C5', 'C6', 'C7'], repeatedAppend),
  inTests(['C5'], skippedWrite),
  inTests(['C5'], clientWithoutAChain),
  readWithoutState,
  inTests(['C8'], keptPlace),
  inTests(['C8'], copyOfNoState),
  inTests(['C8'], emptyAfterRestart),
  inTests(['C8', 'C9', 'C11'], noNewPlace),
  inTests(['C8'], leftoverWrite),
  inTests(['C8'], noWriteAfterTheCopy),
  inTests(['C8'], copyOfTheTail),
  stuckLineUp,
  stuckCommand,
  stuckQueue,
  inTests(['C1'], firstWrongAnswer),
  inTests(['C2'], wayOfTheAnswer),
  inTests(['C11'], earlyMaster),
  inTests(['C11'], readAfterTheLease),
  inTests(['C11'], readAfterTheReturn),
  inTests(['C12'], needlessCopy),
  inTests(['C12'], slowRepair),
  inTests(['C12'], slowNewHead),
);

export const explainedRestarts = explained(
  [quickRestarts],
  keptPlace,
  copyOfNoState,
  emptyAfterRestart,
  stuckLineUp,
  stuckCommand,
);

export const explainedD = explained(
  explainedProperties(
    partD.map((test) => (test.id === 'D7' ? explainedTest(test, valueOfAnotherWrite) : test)),
    timeAsDelay,
    stuckRound,
    tooFewServers,
    overlookedValue,
  ),
  timeAsDelay,
  stuckQueue,
  stuckRound,
  unaskedServers,
  tooFewServers,
  inTests(['D1'], firstWrongAnswer),
  inTests(['D5'], missedRead),
);

export const explainedSimilarWrites = explained(similarWrites, stuckRound);
