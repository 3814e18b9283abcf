// Says which causes each test looks for after a failure.

import { explained, type LabTest } from '@netsplit/harness';
import { activeAfterLeaving, firstNameInAMessage, silentAfterJoining } from './lives.ts';
import { stoppedPeriods, uncountedAck } from './probes.ts';
import { noRefutation, noSuspicion } from './refutations.ts';

/** Half-built code fails these examples first. Each explainer relies on the scenes of its tests. */
export function withCauses(test: LabTest): readonly LabTest[] {
  switch (test.id) {
    case 'A1':
      return explained([test], uncountedAck, stoppedPeriods);
    case 'C2':
      return explained([test], noSuspicion, noRefutation);
    case 'D2':
      return explained([test], activeAfterLeaving);
    case 'D3':
    case 'D4':
      return explained([test], firstNameInAMessage, silentAfterJoining);
    case 'E1':
      return explained([test], stoppedPeriods);
    default:
      return [test];
  }
}
