// Part F: explains a failure by a timer that takes far too long, or by a request that a proposer has passed over.

import type { Explainer } from '@netsplit/harness';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ballotsOf } from './patient-stalls.ts';
import { crashBetween } from './restarts.ts';

/** A proposer knows the chosen value, and one of its requests still waits. */
export const passedOver: Explainer<DelayedSynod> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const { id, node, answered, abandoned } of cluster.operations) {
    const at = cluster.responses().findLast((act) => act.node === node);
    if (answered || abandoned || at === undefined) continue;
    if (crashBetween(cluster, node, at.event - 1, Infinity) !== undefined) continue;
    return {
      sentence: `${node} answered '${at.response.value}' at #${at.event}, and has not answered its request ${id}`,
      at,
      advice:
        'A proposer may have several requests. Keep all that wait, and answer each when you learn the value. Answer a later request at once.',
    };
  }
  return undefined;
};

/** A time-out that only doubles at a mistake stays within a few times the length of the run. */
const FAR_BEYOND = 100;

/** A proposer that waits has begun no ballot, and its time-out has grown without any mistake. */
export const endlessPatience: Explainer<DelayedSynod> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const { node, answered, abandoned } of cluster.operations) {
    if (answered || abandoned || ballotsOf(cluster, node).length > 0) continue;
    const timer = cluster
      .pending()
      .find(
        (one) => one.kind === 'timer' && one.node === node && one.atMs > FAR_BEYOND * cluster.nowMs,
      );
    const heard = cluster.delivered((act) => act.node === node && act.message.kind === 'Alive');
    if (timer === undefined || heard.length === 0) continue;
    return {
      sentence: `${node} has heard Alive ${heard.length} times, and has begun no ballot. One of its timers fires only at ${Math.round(timer.atMs)} ms`,
      at: heard.at(-1),
      advice:
        'That time-out is far too long. Let it grow once for each mistake: when Alive comes from a suspected proposer. Any other Alive only begins it anew.',
    };
  }
  return undefined;
};

/** The heartbeats of a proposer have become rare, and another one begins a ballot for that reason. */
export const rareHeartbeats: Explainer<DelayedSynod> = (cluster, { kind, event }) => {
  const [late] = cluster.sent((act) => act.event === event && act.message.kind === 'Prepare');
  if (kind !== 'expectation' || late === undefined) return undefined;
  // These faults delay a timer.
  if (cluster.faults.some((fault) => fault.kind === 'pause' || fault.kind === 'clock'))
    return undefined;
  for (const other of cluster.nodesOf('patient-proposer')) {
    const [before, last] = cluster
      .sent(
        ({ node, to, message }) => node === other && to === late.node && message.kind === 'Alive',
      )
      .slice(-2);
    if (before === undefined || last === undefined || last.atMs - before.atMs <= 3 * HEARTBEAT_MS)
      continue;
    if (crashBetween(cluster, other, before.event - 1, Infinity) !== undefined) continue;
    return {
      sentence: `${other} let ${Math.round(last.atMs - before.atMs)} ms pass between its Alive at #${before.event} and that at #${last.event}`,
      at: last,
      advice: `The others suspect a silent proposer. Call sayAlive(this) every HEARTBEAT_MS (${HEARTBEAT_MS} ms) while you wait, from a timer of its own. Only the time-outs grow.`,
    };
  }
  return undefined;
};
