// Finds nodes that have stopped serving. Most workloads allow that, so the verdict does not show it.

import type { Call } from '../workloads/workload.ts';

/** Fewer timeouts at the end of a run may come from a busy machine. */
const LEAST_TIMEOUTS = 3;

/** A warning for each node that never served a request, or stopped answering, in a run without faults. */
export function idleNodeWarnings(history: readonly Call[]): string[] {
  const byNode = Map.groupBy(history, ({ node }) => node);
  return [...byNode].flatMap(([node, calls]) => {
    const lack = lackIn(calls.toSorted((one, other) => one.invokedAtMs - other.invokedAtMs));
    return lack === undefined
      ? []
      : `${node} ${lack}, in a run without faults. The workload allows that; --availability total does not.`;
  });
}

function lackIn(calls: readonly Call[]): string | undefined {
  const silentCount = calls.length - 1 - calls.findLastIndex(({ reply }) => reply !== undefined);
  if (calls.length === 1) return silentCount === 1 ? 'did not answer its only request' : undefined;
  if (silentCount === calls.length) return `answered none of its ${calls.length} requests`;
  if (silentCount >= LEAST_TIMEOUTS) return `answered none of its last ${silentCount} requests`;
  return calls.every(({ outcome, reply }) => outcome !== 'ok' && reply !== undefined)
    ? `answered all of its ${calls.length} requests with an error`
    : undefined;
}
