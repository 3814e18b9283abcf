import { brief, type PendingDescription, requestWords } from '@netsplit/simulator';
import type { Cluster } from './cluster.ts';
import type { Protocol } from '../contract/contract.ts';
import type { Operation } from '../contract/operation.ts';

const MOST_LINES = 4;

/** The unanswered requests, nodes that are down and pending events of a stalled cluster, a sentence each. */
export function describeWaiting<P extends Protocol>(
  cluster: Cluster<P>,
  pending: readonly PendingDescription[],
  { heldCount, hasCause }: { readonly heldCount: number; readonly hasCause: boolean },
): readonly string[] {
  // If the test knows the cause, a request that went down with its node only distracts from it.
  const open = unansweredBy(cluster.operations, cluster.nowMs).filter(
    ({ abandoned }) => !(abandoned && hasCause),
  );
  return [
    ...shortened(open.map((operation) => unanswered(operation, cluster))),
    ...cluster.nodes.filter((node) => !cluster.isUp(node)).map((node) => `${node} is down`),
    ...(heldCount === 0 ? [] : [`${counted(heldCount, 'event')} held back by a fault`]),
    stillToCome(pending, heldCount),
  ];
}

/** The requests whose clients wait for an answer at a moment, the oldest first. */
export function unansweredBy<P extends Protocol>(
  operations: readonly Operation<P>[],
  nowMs: number,
): readonly Operation<P>[] {
  return operations.filter(
    ({ answered, wantsAnswer, invokedAtMs }) => wantsAnswer && !answered && invokedAtMs <= nowMs,
  );
}

/** The request that has waited longest. One whose node crashed counts only if there is no other. */
export function waitingLongest<P extends Protocol>(
  operations: readonly Operation<P>[],
): Operation<P> | undefined {
  const open = operations.filter(({ answered }) => !answered);
  return open.find(({ abandoned }) => !abandoned) ?? open[0];
}

function unanswered<P extends Protocol>(
  operation: Operation<P>,
  { nowMs, nodes }: Cluster<P>,
): string {
  const { id, node, request, invokedAtMs, abandoned } = operation;
  const since = `${requestWords(id, nodes)} (${brief(request)}) at ${node} has no answer after ${round(nowMs - invokedAtMs)} ms`;
  return abandoned ? `${since}: ${node} was down, or crashed before it answered` : since;
}

function stillToCome(pending: readonly PendingDescription[], heldCount: number): string {
  if (pending.length === 0) {
    return heldCount > 0
      ? 'nothing else is pending, and the fault does not end: nothing will ever change'
      : 'nothing is pending: no message is under way and no timer is set, so nothing will ever change';
  }
  const timers = pending
    .filter(({ kind }) => kind === 'timer')
    .map(({ node, name, atMs }) => `${node}'s timer '${name}' at ${round(atMs)} ms`);
  const messages = pending.filter(({ kind }) => kind === 'message').length;
  const flying =
    messages === 0 ? [] : [`${messages} message${messages === 1 ? '' : 's'} under way`];
  const others = pending.length - timers.length - messages;
  const rest = others === 0 ? [] : [`${others} other event${others === 1 ? '' : 's'}`];
  return `still to come: ${[...flying, ...shortened(timers), ...rest].join(', ')}`;
}

function counted(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? ' is' : 's are'}`;
}

function shortened(lines: readonly string[]): readonly string[] {
  if (lines.length <= MOST_LINES) return lines;
  return [...lines.slice(0, MOST_LINES), `… and ${lines.length - MOST_LINES} more`];
}

function round(ms: number): number {
  return Math.round(ms * 10) / 10;
}
