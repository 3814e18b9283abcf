import { nameOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { LastingFaults } from './lasting-faults.ts';
import { lossOf } from '../events/loss.ts';
import type { NodeTimers } from '../events/open-timers.ts';
import { hasSent } from '../events/sent.ts';
import { timersSetIn } from './retry-timers.ts';
import type { Stall } from './stall-explanation.ts';

/** A node counts as silent after this part of the time that the test waited. */
const LONG_SILENCE = 1 / 2;

/**
 * Explains a stall by the last message to a node that hears nothing any more: the message was lost, and its sender has sent that
 * node nothing since. Undefined if there is no such node.
 *
 * @param timers the timers of the nodes that are up at the end of the run
 */
export function silentSince(
  trace: Trace,
  {
    timers,
    withinMs,
  }: { readonly timers: ReadonlyMap<NodeId, NodeTimers>; readonly withinMs: number },
): Stall | undefined {
  const end = trace.events.at(-1);
  if (end === undefined) return undefined;
  const lastFault = trace.events.findLast(({ kind }) => kind === 'fault')?.n ?? 0;
  const latestUs = end.t - withinMs * LONG_SILENCE * 1000;
  const { heard, sent } = lastContacts(trace);
  const faults = new LastingFaults(trace);
  for (const event of trace.events.toReversed()) {
    if (event.kind === 'drop' && event.why === 'down') continue;
    // No fault has ended since, so the link is still cut, and another copy would be lost as well.
    if (event.kind === 'drop' && event.n > lastFault) continue;
    const cause = event.kind === 'drop' ? trace.eventAt(event.cause[0]) : event;
    const lost = cause && lossOf(cause, trace);
    if (cause === undefined || lost === undefined || lost.event !== event) continue;
    // A lost reply is not for its sender to repeat: the node that asked has to ask again.
    if (cause.kind === 'message') continue;
    const { to, message } = lost;
    const pending = timers.get(cause.node)?.names;
    if (pending === undefined || !timers.has(to)) continue;
    const isSilent =
      event.t < latestUs &&
      (heard.get(to) ?? 0) <= cause.n &&
      (sent.get(`${cause.node} ${to}`) ?? 0) <= cause.n;
    if (!isSilent || faults.stop(cause.node, to, message)) continue;
    const where = event.kind === 'drop' ? ` (#${event.n})` : '';
    const restart = trace.events.findLast(
      ({ n, kind, node }) => kind === 'start' && node === cause.node && n > cause.n,
    );
    if (restart !== undefined) {
      return {
        at: restart,
        events: [cause, event],
        conclusion: `${cause.node}'s ${nameOf(message)} to ${to} was lost${where}. ${cause.node} restarted at #${restart.n}, and has sent ${to} nothing since; nobody else has`,
        advice: `A crash takes the fields and the timers. After its restart, does ${cause.node} still know that it has to send to ${to}?`,
      };
    }
    const conclusion = `${cause.node}'s ${nameOf(message)} to ${to} was lost${where}. ${cause.node} has sent ${to} nothing since, and nobody else has`;
    const cycle = cycleAfter(cause, pending, trace);
    if (cycle !== undefined) {
      // A later cycle may be meant to make up for a loss, without confirmations. Only the test knows the protocol.
      return {
        at: event,
        events: [cause, cycle.last],
        conclusion: `${conclusion}, although ${cause.node}'s timer ${cycle.timer} has fired ${cycle.count} times`,
      };
    }
    return {
      at: event,
      events: [cause],
      conclusion: `${conclusion}${muteTimerWords(cause, trace)}`,
      advice: `Only ${cause.node} can know that this ${nameOf(message)} may be lost. Let it send the message again until it is sure that ${to} has it.`,
    };
  }
  return undefined;
}

/** Tells of a timer that an event has set, and that has fired again and again without a message. Empty if there is none. */
function muteTimerWords(cause: TraceEvent, { events }: Trace): string {
  for (const timer of timersSetIn(cause)) {
    const later = events.filter(
      (event) =>
        event.kind === 'timer' &&
        event.n > cause.n &&
        event.node === cause.node &&
        event.timer === timer,
    );
    if (later.length > 1 && !later.some(hasSent))
      return `. ${cause.node}'s timer ${timer} has fired ${later.length} times since, and never sent a message`;
  }
  return '';
}

/** A timer on which a node has sent messages, and which has gone on firing from one of its events to the end of the run. */
function cycleAfter(
  { n, node }: TraceEvent,
  pending: ReadonlySet<string>,
  { events }: Trace,
): { readonly timer: string; readonly count: number; readonly last: TraceEvent } | undefined {
  for (const timer of pending) {
    const firings = events.filter(
      (event) => event.kind === 'timer' && event.node === node && event.timer === timer,
    );
    const later = firings.filter((event) => event.n > n);
    const last = later.at(-1);
    if (last !== undefined && later.length > 1 && firings.some(hasSent)) {
      return { timer, count: later.length, last };
    }
  }
  return undefined;
}

/** The last event in which each node got a message, and the last in which each sent to each other, under `from to`. */
function lastContacts({ events }: Trace): Record<'heard' | 'sent', ReadonlyMap<string, number>> {
  const heard = new Map<NodeId, number>();
  const sent = new Map<string, number>();
  for (const { n, kind, node, effects } of events) {
    if (kind === 'message') heard.set(node, n);
    for (const effect of effects) if (effect.do === 'send') sent.set(`${node} ${effect.to}`, n);
  }
  return { heard, sent };
}
