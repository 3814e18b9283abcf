// A process keeps its own order at equal times. That order is wrong in a log with shared names, so a verdict that depends on it says so.

import {
  type Budget,
  checkLinearizability,
  type History,
  type NotLinearizable,
  type Operation,
} from '@netsplit/checkers';
import type { Checked, Result } from './result.ts';

/** A result, and its doubt. */
export interface Weighed {
  readonly result: Result;
  readonly restsOnEqualTimes?: true;
  readonly caveat?: string;
}

const RESTS_ON_EQUAL_TIMES =
  'The violation rests on equal times: a client began an operation at the very time at which its last one returned, and the check keeps that order. ' +
  'The verdict may be false if several clients share a name, or if the rows were sorted again.';

/** Adds a caveat to a verdict on linearizability. If possible, it replaces a violation by one that needs no order at equal times. */
export function weighEqualTimes({ history, model, result }: Checked, budget: Budget): Weighed {
  if (result.verdict !== 'linearizable' && result.verdict !== 'not-linearizable') return { result };
  const tied = [...byProcess(history)].filter(([, own]) => hasEqualTimes(own));
  if (tied.length === 0) return { result };
  if (result.verdict === 'linearizable') {
    const [shared] = tied.find(([, own]) => hasOverlap(own)) ?? [];
    if (shared === undefined) return { result };
    const caveat = `Operations of ${shared} overlap, so that name counts as several clients, and equal times order none of its operations.`;
    return { result, caveat };
  }
  const apart = history.map((operation, process) => ({ ...operation, process }));
  // The verdict stands already, so the second search may not take much longer than the first.
  const maxSteps = 10 * (result.effort.steps + history.length) + 10_000;
  const second = checkLinearizability(apart, model, { ...budget, maxSteps });
  if (second.verdict === 'unknown') return { result };
  if (second.verdict === 'linearizable')
    return { result, restsOnEqualTimes: true, caveat: RESTS_ON_EQUAL_TIMES };
  // The first result is easier to read, because its order keeps that of each client.
  if (second.culprit.id === result.culprit.id) return { result };
  return { result: { ...withOperationsOf(history, second), effort: result.effort } };
}

/** @param violation of a copy of the history, in which the process of each operation is its index */
function withOperationsOf(history: History, violation: NotLinearizable): NotLinearizable {
  const original = (copy: Operation): Operation => history[Number(copy.process)] ?? copy;
  return {
    ...violation,
    culprit: original(violation.culprit),
    prefix: violation.prefix.map(original),
    blocked: violation.blocked.map(({ operation, why }) => ({
      operation: original(operation),
      why,
    })),
  };
}

function byProcess(history: History): Map<Operation['process'], Operation[]> {
  const lines = new Map<Operation['process'], Operation[]>();
  for (const operation of history) {
    const line = lines.get(operation.process) ?? [];
    lines.set(operation.process, line);
    line.push(operation);
  }
  return lines;
}

/** Whether one operation begins at the end of another. */
function hasEqualTimes(own: History): boolean {
  const ends = new Map<number | undefined, number>();
  for (const { returnedAt } of own) ends.set(returnedAt, (ends.get(returnedAt) ?? 0) + 1);
  return own.some(
    ({ invokedAt, returnedAt }) => (ends.get(invokedAt) ?? 0) > (returnedAt === invokedAt ? 1 : 0),
  );
}

function hasOverlap(own: History): boolean {
  return own
    .toSorted((one, other) => one.invokedAt - other.invokedAt)
    .some(
      ({ returnedAt = -Infinity }, at, all) => returnedAt > (all[at + 1]?.invokedAt ?? Infinity),
    );
}
