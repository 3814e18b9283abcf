// Says which causes each test looks for after a failure.

import { explained, explainedStops, explainedTest, type LabTest } from '@netsplit/harness';
import {
  laterLifeAsProxy,
  noAckAtAll,
  reportBeforeItsTime,
  severalProbes,
} from './broken-probe-rules.ts';
import {
  needlessReport,
  needlessRequest,
  reportOfItself,
  reportOfTheLiving,
  shiftedPeriod,
} from './calm-probes.ts';
import {
  idleLeaver,
  misreadDeparture,
  unansweredLeave,
  unfinishedDeparture,
} from './departures.ts';
import { earlyRetirement } from './early-retirement.ts';
import { emptyPeriod } from './empty-period.ts';
import { fewPlaces } from './few-places.ts';
import { sometimesTooFew } from './few-proxies.ts';
import {
  freeProbeOfASuspect,
  lateHealth,
  paidForOldNews,
  unaskedProxyIsSilent,
  wrongWorstHealth,
} from './health-events.ts';
import { missedIntroduction } from './introductions.ts';
import {
  activeAfterLeaving,
  contactAfterLeaving,
  firstNameInAMessage,
  silentAfterJoining,
} from './lives.ts';
import { heldRefutation, unjudgedProbe, wrongAnswer } from './lost-refutations.ts';
import { hastyRequest, idleNackTimer, missedNack, sharedNackTimer } from './nacks.ts';
import { ackOfALaterLife, nodeInAnOutput, sentToAMember } from './names.ts';
import { echoedUpdates, repeatedBelief, replacedNews } from './news-queue.ts';
import { forgottenFailure, oldNameInAnAnswer, unannouncedName, wrongOwnName } from './own-names.ts';
import { restartedPeriod, wrongPace } from './pace.ts';
import { overwrittenAck, stoppedPeriods, unaskedProxies } from './probes.ts';
import { earlyVerdict, misdirectedErrand, missingAckTimer, secondNumber } from './proxy-steps.ts';
import {
  ignoredRefutation,
  needlessRefutation,
  noRefutation,
  noSuspicion,
  untoldSuspect,
} from './refutations.ts';
import { unconfirmedCrash, unrecordedLife, wastedAck } from './restarts.ts';
import { missedReunion } from './reunions.ts';
import { reusedName } from './reused-name.ts';
import { borrowedName, ignoredLife, inventedIncarnation } from './senders.ts';
import { lostRefutation, lostVerdict } from './skipped-steps.ts';
import { keptNews, mishandledNews } from './stopped-news.ts';
import { idleTimer, raisedSuspicion, restartedByAProbe, wrongUnit } from './suspicion-timers.ts';
import { hastyReport } from './suspicion-times.ts';
import { deafAndSilent, forgivenSilence, ignoredLeaver } from './unanswered-pings.ts';
import { irregularPings, oneOrder, secondTurn, turnsByPrefix } from './uneven-turns.ts';
import { unreadNews } from './unread-news.ts';
import {
  belowTheShortest,
  endlessWait,
  linearWait,
  overcountedWitnesses,
  unsuspectedVictim,
  wrongLoneWait,
} from './wait-lengths.ts';
import {
  firstWitnessCounts,
  repeatedWitness,
  timerInThePast,
  waitFromAWitness,
  waitOfASmallerGroup,
} from './witness-waits.ts';
import { unheardWitnesses } from './witnesses.ts';
import { malformedUpdate, seventhUpdate, unchangedAck, wrongAck } from './wrong-fields.ts';
import { pauseBetweenRounds, probeOfItself, shortRounds } from './wrong-rounds.ts';
import {
  confirmedByAProbe,
  forgottenSuspicion,
  hearsayWithoutATimer,
  waitOfTheFirstGroup,
} from './wrong-wait.ts';

/** With part D built, a member may take a new name in any test, and others may then send to that name. */
export function withCauses(test: LabTest): readonly LabTest[] {
  return explainedStops(withOwnCauses(test), sentToAMember);
}

/** Half-built code fails these tests first. Each explainer relies on the scenes of its tests. */
function withOwnCauses(test: LabTest): readonly LabTest[] {
  switch (test.id) {
    case 'A1':
      return explained(
        [test],
        needlessReport,
        needlessRequest,
        shiftedPeriod,
        stoppedPeriods,
        pauseBetweenRounds,
      );
    case 'A2':
      return explained([test], reportOfItself, reportOfTheLiving, misdirectedErrand);
    case 'A3':
      return explained(
        [test],
        wrongAck,
        misdirectedErrand,
        earlyVerdict,
        missingAckTimer,
        overwrittenAck,
        secondNumber,
        sometimesTooFew,
      );
    case 'A4':
      return explained([test], forgivenSilence);
    case 'A5':
      return explained([test], wrongAck, probeOfItself, shortRounds);
    case 'A7':
      return [
        explainedTest(
          test,
          wrongAck,
          severalProbes,
          noAckAtAll,
          reportBeforeItsTime,
          laterLifeAsProxy,
        ),
      ];
    case 'A8':
    case 'A9':
    case 'A13':
      return explained([test], unchangedAck);
    case 'A14':
      return explained([test], irregularPings, turnsByPrefix, secondTurn, oneOrder);
    case 'B1':
      return explained([test], malformedUpdate, mishandledNews, keptNews, earlyRetirement);
    case 'B2':
      return explained(
        [test],
        repeatedBelief,
        echoedUpdates,
        replacedNews,
        fewPlaces,
        seventhUpdate,
      );
    case 'B3':
      return explained([test], repeatedBelief);
    case 'B4':
      return explained([test], unreadNews);
    case 'C2':
      return explained(
        [test],
        noSuspicion,
        inventedIncarnation,
        unjudgedProbe,
        wrongUnit,
        wrongAnswer,
        untoldSuspect,
        heldRefutation,
        noRefutation,
        needlessRefutation,
        ignoredRefutation,
      );
    case 'C3':
      return explained(
        [test],
        raisedSuspicion,
        wrongUnit,
        idleTimer,
        confirmedByAProbe,
        forgottenSuspicion,
        restartedByAProbe,
        hearsayWithoutATimer,
        waitOfTheFirstGroup,
      );
    case 'C4':
      return explained([test], unaskedProxies);
    case 'D2':
      return explained(
        [test],
        activeAfterLeaving,
        contactAfterLeaving,
        unfinishedDeparture,
        idleLeaver,
        unansweredLeave,
        misreadDeparture,
        ignoredLeaver,
      );
    case 'D3':
      return explained(
        [test],
        firstNameInAMessage,
        silentAfterJoining,
        nodeInAnOutput,
        wrongOwnName,
        unannouncedName,
        ackOfALaterLife,
        oldNameInAnAnswer,
      );
    case 'D4':
      return explained(
        [test],
        borrowedName,
        firstNameInAMessage,
        reusedName,
        wrongOwnName,
        hastyReport,
        ignoredLife,
        unconfirmedCrash,
        missedIntroduction,
        unannouncedName,
        wastedAck,
        unrecordedLife,
      );
    case 'D5':
      return explained([test], missedReunion, forgottenFailure);
    case 'D10':
      return explained([test], borrowedName, reusedName);
    case 'E1':
      return explained(
        [test],
        stoppedPeriods,
        hastyRequest,
        missedNack,
        sharedNackTimer,
        idleNackTimer,
      );
    case 'E2':
      return explained(
        explainedStops([test], timerInThePast),
        emptyPeriod,
        lostVerdict,
        lostRefutation,
        restartedPeriod,
        wrongPace,
        freeProbeOfASuspect,
        paidForOldNews,
        wrongWorstHealth,
        lateHealth,
      );
    case 'E3':
      return explained(explainedStops([test], timerInThePast), lostVerdict, repeatedWitness);
    case 'E4':
      return explained(
        explainedStops([test], timerInThePast),
        unsuspectedVictim,
        endlessWait,
        unheardWitnesses,
        firstWitnessCounts,
        waitOfASmallerGroup,
        deafAndSilent,
        belowTheShortest,
        wrongLoneWait,
        overcountedWitnesses,
      );
    case 'E7':
      return explained([test], restartedPeriod, unaskedProxyIsSilent);
    case 'E8':
      return explained(explainedStops([test], timerInThePast), waitFromAWitness, linearWait);
    default:
      return [test];
  }
}
