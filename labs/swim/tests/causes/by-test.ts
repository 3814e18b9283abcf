// Says which causes each test looks for after a failure.

import { explained, explainedStops, type LabTest } from '@netsplit/harness';
import { unfinishedDeparture } from './departures.ts';
import { earlyRetirement } from './early-retirement.ts';
import { emptyPeriod } from './empty-period.ts';
import { missedIntroduction } from './introductions.ts';
import {
  activeAfterLeaving,
  contactAfterLeaving,
  firstNameInAMessage,
  silentAfterJoining,
} from './lives.ts';
import { hastyRequest, missedNack, sharedNackTimer } from './nacks.ts';
import { nodeInAnOutput, sentToAMember } from './names.ts';
import { overwrittenAck, stoppedPeriods, unaskedProxies, uncountedAck } from './probes.ts';
import {
  ignoredRefutation,
  needlessRefutation,
  noRefutation,
  noSuspicion,
  untoldSuspect,
} from './refutations.ts';
import { missedReunion } from './reunions.ts';
import {
  confirmedByAProbe,
  forgottenSuspicion,
  hearsayWithoutATimer,
  waitOfTheFirstGroup,
} from './wrong-wait.ts';

/** Half-built code fails these examples first. Each explainer relies on the scenes of its tests. */
export function withCauses(test: LabTest): readonly LabTest[] {
  switch (test.id) {
    case 'A1':
      return explained([test], uncountedAck, stoppedPeriods);
    case 'A3':
      return explained([test], overwrittenAck);
    case 'A4':
      // With part D built, the members of this test take new names.
      return explainedStops([test], sentToAMember);
    case 'B1':
      return explained([test], earlyRetirement);
    case 'C2':
      return explained(
        [test],
        noSuspicion,
        untoldSuspect,
        noRefutation,
        needlessRefutation,
        ignoredRefutation,
      );
    case 'C3':
      return explained(
        [test],
        confirmedByAProbe,
        forgottenSuspicion,
        hearsayWithoutATimer,
        waitOfTheFirstGroup,
      );
    case 'C4':
      return explained([test], unaskedProxies);
    case 'D2':
      return explained([test], activeAfterLeaving, contactAfterLeaving, unfinishedDeparture);
    case 'D3':
      return explained(
        explainedStops([test], sentToAMember),
        firstNameInAMessage,
        silentAfterJoining,
        nodeInAnOutput,
      );
    case 'D4':
      return explained([test], firstNameInAMessage, missedIntroduction);
    case 'D5':
      return explained([test], missedReunion);
    case 'E1':
      return explained([test], stoppedPeriods, hastyRequest, missedNack, sharedNackTimer);
    case 'E2':
      return explained([test], emptyPeriod);
    default:
      return [test];
  }
}
