// Part C: explains why a process left before its time, by the event in which it did.

import type { Act, StallCause } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';

const SET_THE_TIMER =
  'Keep forMs with each request. When you enter, set a timer for the forMs of the request that is granted.';

export function whyLeftEarly(
  acts: readonly Act<Mutex>[],
  left: Act<Mutex>,
): Omit<StallCause<Mutex>, 'at'> {
  const timer = acts.findLast((act) => act.kind === 'timer' && act.event === left.event);
  if (timer?.kind !== 'timer') {
    return {
      sentence: 'No timer fired in that event',
      advice: `${SET_THE_TIMER} Leave only when that timer fires, in onAlarm.`,
    };
  }
  return {
    sentence: `It left when its timer '${timer.name}' fired`,
    advice: `If that timer is not the one for the stay: all your timers call onAlarm, so look at the name before you leave. If it is, it was too short. ${SET_THE_TIMER}`,
  };
}
