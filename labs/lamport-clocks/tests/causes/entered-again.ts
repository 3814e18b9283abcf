// Part C: explains a second entry of a process that has not said that it left.

import type { Cluster, OutputAct, StallCause } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { linkTimers } from '../../given.ts';

const REMEMBER = 'Remember that you are inside, and enter only if you are not.';

/** The sentence continues that of the invariant. */
export function whyEnteredAgain(
  { acts, nodes }: Cluster<Mutex>,
  entry: OutputAct<Mutex, 'entered'>,
): Omit<StallCause<Mutex>, 'at'> {
  const timer = acts.find(({ kind, event }) => kind === 'timer' && event === entry.event);
  if (timer?.kind !== 'timer' || linkTimers(nodes).includes(timer.name)) {
    return {
      sentence: '',
      advice: `Rule 5 still holds while you are inside, so each message would let you in again. ${REMEMBER} Say output('left', { time }) before you enter for the next request.`,
    };
  }
  return {
    sentence: `. It did so when its timer '${timer.name}' fired`,
    advice: `If that timer ends the stay, first say output('left', { time }) and take the request out of the queue. Look at rule 5 last. If it is another timer, the stay goes on. ${REMEMBER}`,
  };
}
