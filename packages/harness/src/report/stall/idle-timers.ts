import type { NodeId, Trace, TraceEvent } from '@netsplit/simulator';
import { openTimers } from '../events/open-timers.ts';
import { hasSent } from '../events/sent.ts';

/** A timer may fire this often before its node has a reason to send. */
const FEW = 2;

/**
 * Says why the timers of a node do not move a run on: it has none, or it sends nothing when they fire. This states no cause,
 * because the node may be right to wait. Undefined if its timers do send.
 *
 * @param node undefined to ask whether any node has a timer
 * @param since the number of the event from which the run waits
 */
export function idleTimers(
  node: NodeId | undefined,
  since: number,
  trace: Trace,
): { readonly said: string; readonly event?: TraceEvent } | undefined {
  const all = openTimers(trace);
  const timers = node === undefined ? undefined : all.get(node);
  if (timers === undefined) {
    const isAnySet = [...all.values()].some(({ names }) => names.size > 0);
    return isAnySet ? undefined : { said: 'No node has a timer' };
  }
  const { names, lastLost } = timers;
  if (names.size === 0) {
    if (lastLost === undefined || lastLost.n < since) return { said: `${node} has no timer` };
    const end = lastLost.kind === 'timer' ? `, ${lastLost.timer}, fired` : ' was cancelled';
    return { said: `${node} has no timer: the last one${end} at #${lastLost.n}`, event: lastLost };
  }
  // A single node has nobody to send to.
  if (trace.header.nodes.length === 1) return undefined;
  const firings = trace.events
    .filter((event) => event.kind === 'timer')
    .filter((event) => event.node === node && event.n > since);
  const last = firings.at(-1);
  const count = firings.filter(({ timer }) => timer === last?.timer).length;
  if (last === undefined || count <= FEW || firings.some(hasSent)) return undefined;
  return {
    said: `${node}'s timer ${last.timer} has fired ${count} times since #${since}, and ${node} sent nothing at any of them`,
    event: last,
  };
}
