// A process keeps its own order at equal times. That order is wrong in a log with shared names, so a violation that needs it says so.

import { type Budget, checkLinearizability, type History } from '@netsplit/checkers';
import type { Checked } from './result.ts';

export const RESTS_ON_EQUAL_TIMES =
  'The violation rests on equal times: a client began an operation at the very time at which its last one returned, and the check keeps that order. ' +
  'The verdict may be false if several clients share a name, or if the rows were sorted again.';

/** Whether a history that is not linearizable would be so if all operations with equal times overlapped. */
export function restsOnEqualTimes({ history, model, result }: Checked, budget: Budget): boolean {
  if (result.verdict !== 'not-linearizable' || !hasEqualTimes(history)) return false;
  const apart = history.map((operation, process) => ({ ...operation, process }));
  // The second search only adds a sentence, so it may not take much longer than the first.
  const maxSteps = 10 * (result.effort.steps + history.length) + 10_000;
  return checkLinearizability(apart, model, { ...budget, maxSteps }).verdict === 'linearizable';
}

function hasEqualTimes(history: History): boolean {
  const ends = new Set(history.map(({ process, returnedAt }) => `${returnedAt} ${process}`));
  return history.some(({ process, invokedAt }) => ends.has(`${invokedAt} ${process}`));
}
