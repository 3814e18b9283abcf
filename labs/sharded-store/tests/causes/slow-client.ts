// Explains a client whose retries succeed, and come too seldom for its queue.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';

/** A few such pauses for each request use up the time that a test allows. */
const LONG_PAUSE_MS = 2000;
/** A bad network may lose so many in a row. */
const FEW_ATTEMPTS = 4;

export const slowClient: Explainer<ShardedStore> = (cluster, violation) => {
  const open = cluster.operations.find(({ answered, abandoned }) => !answered && !abandoned);
  if (violation.kind !== 'stalled' || open === undefined || !('key' in open.request))
    return undefined;
  const { node, id, invokedAtMs } = open;
  const sent = cluster.sent((act) => act.node === node && act.atMs >= invokedAtMs);
  const answer = cluster.responses((act) => act.node === node).at(-1);
  if (answer === undefined) return undefined;
  const resumed = sent.findLastIndex(
    ({ atMs, event }, at) =>
      event < answer.event && atMs - (sent[at - 1]?.atMs ?? atMs) >= LONG_PAUSE_MS,
  );
  const [before, retry] = [sent[resumed - 1], sent[resumed]];
  if (before === undefined || retry === undefined) return undefined;
  const pauseMs = retry.atMs - before.atMs;
  // A client that has stopped trying, or has tried often in vain, is stuck for another reason.
  const attempts = new Set(sent.flatMap(({ event }) => (event > answer.event ? event : [])));
  const hasStopped = cluster.nowMs - (sent.at(-1)?.atMs ?? 0) > pauseMs;
  if (hasStopped || attempts.size > FEW_ATTEMPTS) return undefined;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${node} gets answers, but slowly. With ${id} open, it sent nothing for ${Math.round(pauseMs)} ms after #${before.event}. Then it sent again (#${retry.event}), and answered ${answer.id}`,
    isWhole: true,
    at: answer,
    advice:
      'Retry sooner: each lost message holds up the whole queue for one pause. If the pause grows with each attempt, give it a limit of a second or less, and begin each command with the shortest pause again.',
  };
};
