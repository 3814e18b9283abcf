// Says which causes each test looks for after a failure.

import { explained, type LabTest } from '@netsplit/harness';
import { missedIntroduction } from './introductions.ts';
import {
  activeAfterLeaving,
  contactAfterLeaving,
  firstNameInAMessage,
  silentAfterJoining,
} from './lives.ts';
import { missedNack } from './nacks.ts';
import { stoppedPeriods, uncountedAck } from './probes.ts';
import { ignoredRefutation, noRefutation, noSuspicion, untoldSuspect } from './refutations.ts';
import { missedReunion } from './reunions.ts';

/** Half-built code fails these examples first. Each explainer relies on the scenes of its tests. */
export function withCauses(test: LabTest): readonly LabTest[] {
  switch (test.id) {
    case 'A1':
      return explained([test], uncountedAck, stoppedPeriods);
    case 'C2':
      return explained([test], noSuspicion, untoldSuspect, noRefutation, ignoredRefutation);
    case 'D2':
      return explained([test], activeAfterLeaving, contactAfterLeaving);
    case 'D3':
      return explained([test], firstNameInAMessage, silentAfterJoining);
    case 'D4':
      return explained([test], firstNameInAMessage, missedIntroduction);
    case 'D5':
      return explained([test], missedReunion);
    case 'E1':
      return explained([test], stoppedPeriods, missedNack);
    default:
      return [test];
  }
}
