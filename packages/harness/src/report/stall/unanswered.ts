import { nameOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { cancelledForAnother } from './cancelled-timer.ts';
import { givenUpEarly, renumberedAttempts } from './changed-attempts.ts';
import { didNothing } from '../events/did-nothing.ts';
import { droppedId } from './dropped-id.ts';
import { followersOf } from '../events/followers.ts';
import { ignored, toTheDead, unheard } from './futile-messages.ts';
import type { Asked } from '../events/heartbeats.ts';
import { type Loss, lossOf } from '../events/loss.ts';
import { requestIn } from '../words/named.ts';
import type { NodeTimers } from '../events/open-timers.ts';
import { overwrittenId } from './overwritten-id.ts';
import { postponedTimer } from './postponed-timer.ts';
import { afterRestart } from './restarted.ts';
import { retryTimersOf, timersSetIn } from './retry-timers.ts';
import { hasSent, messagesOf } from '../events/sent.ts';
import type { Stall } from './stall-explanation.ts';
import { retryTimerOf, SET_A_TIMER } from './timer-end.ts';
import { holds, isSame } from '../words/values.ts';

/**
 * Explains why a request has no answer: which node could have moved it on, and why that node did not.
 *
 * @param timers the timers of all nodes at the end of the run
 * @param goal what the test waited for
 * @param withinMs how long the test waited in vain
 */
export function whyUnanswered(
  asked: Asked,
  trace: Trace,
  {
    timers,
    goal,
    withinMs,
  }: {
    readonly timers: ReadonlyMap<NodeId, NodeTimers>;
    readonly goal: string;
    readonly withinMs: number;
  },
): Stall | undefined {
  const { node } = asked;
  const own = trace.events.filter((event) => event.node === node && event.n >= asked.n);
  const lastSending = own.findLast(hasSent);
  const overwritten = overwrittenId(asked, own, trace);
  if (overwritten !== undefined) return overwritten;
  // Under another goal, a node may be right to give a request up, as a deposed leader is.
  const dropped = goal.includes('answer') ? droppedId(asked, own, trace) : undefined;
  if (dropped !== undefined) return dropped;
  if (lastSending === undefined) return untouched(asked, trace);
  const hasNoTimer = (timers.get(node)?.names.size ?? 0) === 0;
  const restart = own.findLast(({ kind }) => kind === 'start');
  if (hasNoTimer && restart !== undefined) {
    // The crash took the timers that the request had set, so their absence shows no other mistake.
    return lastSending.n < restart.n ? afterRestart(asked, restart, trace) : undefined;
  }
  // The node's last message may be about a later request, so look at the messages of this request first.
  const lost = lastingLossOf(asked, trace) ?? lastingLossOf(lastSending, trace);
  if (hasNoTimer && lost !== undefined) {
    const { to, message } = lost;
    const { end, said, advice } = retryTimerOf(asked, own, trace);
    return {
      at: end ?? lost.event,
      events: [asked, lost.event],
      conclusion: `${node}'s ${nameOf(message)} to ${to} was lost${placeOf(lost)}, and ${node} ${said}`,
      advice,
    };
  }
  return (
    postponedTimer(trace, { timers, withinMs }, asked) ??
    withoutOwnTimer(asked, own, trace) ??
    givenUpEarly(asked, trace) ??
    ignored(asked, trace) ??
    toTheDead(asked, trace) ??
    renumberedAttempts(asked, trace) ??
    unheard(asked, own, trace) ??
    (hasNoTimer
      ? (lostReply(asked, own, trace) ??
        cancelledForAnother(asked, own, trace) ??
        lastWord(asked, own, trace))
      : (abandoned(asked, own, trace) ?? patient(asked, own, { trace, withinMs })))
  );
}

/** Explains a request that its node did nothing with. The student has not started, so the test's own advice says how. */
export function untouched(asked: Asked, trace: Trace): Stall | undefined {
  if (!didNothing(asked, trace)) return undefined;
  return {
    at: asked,
    events: [],
    conclusion: `${asked.node} did nothing with ${requestIn(asked, trace)}: it changed no field, sent no message and set no timer`,
    needsGuide: true,
  };
}

/** Where a loss shows, if not in the sending event itself. */
function placeOf({ event }: Loss): string {
  return event.kind === 'drop' ? ` (#${event.n})` : '';
}

/** The first lost message of an event, unless a copy of it has arrived since. */
function lastingLossOf(event: TraceEvent, trace: Trace): Loss | undefined {
  const lost = lossOf(event, trace);
  const hasArrived = trace.events.some(
    (later) =>
      later.kind === 'message' &&
      later.n > event.n &&
      later.from === event.node &&
      later.node === lost?.to &&
      isSame(later.message, lost.message),
  );
  return hasArrived ? undefined : lost;
}

const ONE_NAME =
  'A timer replaces the one of the same name. Give each request a name of its own, or leave a running timer alone and send all open requests again when it fires.';

/** Explains a stall in which a later request took the timer that should have sent this one again. */
function withoutOwnTimer(
  asked: Asked,
  own: readonly TraceEvent[],
  trace: Trace,
): Stall | undefined {
  const { node, id, request } = asked;
  const arrival = trace.events.find(
    ({ kind, cause }) => kind === 'message' && cause[0] === asked.n,
  );
  const lost = lossOf(asked, trace) ?? (arrival && lossOf(arrival, trace));
  // A later request may ask for the same. Its own message is no attempt at this one.
  const ofEquals = own
    .filter((event) => event.kind === 'request' && isSame(event.request, request))
    .map(messagesOf)
    .flatMap((messages) => (messages.length === messagesOf(asked).length ? messages : []))
    .filter((message) => !messagesOf(asked).some((first) => isSame(first, message)));
  const isAttempt = (message: unknown): boolean =>
    holds(message, id) ||
    (holds(message, request) && !ofEquals.some((other) => isSame(other, message)));
  const attempts = own.filter((event) => messagesOf(event).some(isAttempt));
  if (lost === undefined || attempts.length !== 1 || attempts[0] !== asked) return undefined;
  const { names, areKnown } = retryTimersOf(asked, trace);
  for (const other of own) {
    if (other.kind !== 'request' || other === asked) continue;
    const name = timersSetIn(other).find((timer) => names.includes(timer));
    if (name === undefined) continue;
    if (!areKnown) {
      const sender = lost.to === node ? (arrival?.node ?? node) : node;
      return {
        at: lost.event,
        events: [asked, other],
        conclusion: `${sender}'s ${nameOf(lost.message)} to ${lost.to} was lost${placeOf(lost)}, and ${node} sent ${requestIn(asked, trace)} only once`,
        advice: `Perhaps the retry timer is missing: let ${node} ${SET_A_TIMER} If '${name}' is meant for retries, look at #${other.n}, where ${node} set it anew for ${requestIn(other, trace)}. ${ONE_NAME}`,
      };
    }
    return {
      at: other,
      events: [asked, lost.event],
      conclusion: `${node} sent ${requestIn(asked, trace)} only once: at #${other.n}, it set its timer ${name} anew for ${requestIn(other, trace)}`,
      advice: ONE_NAME,
    };
  }
  return undefined;
}

/** Explains a stall in which the reply was lost, and the node that waits for it does not ask again. */
function lostReply(asked: Asked, own: readonly TraceEvent[], trace: Trace): Stall | undefined {
  const { node } = asked;
  const arrivals = trace.events
    .filter((event) => event.kind === 'message')
    .filter((event) => event.from === node && event.cause[0] >= asked.n);
  // The node's last message may be about a later request, so look at the messages of this request first.
  const ofRequest = arrivals.findLast(
    ({ cause, message }) =>
      cause[0] === asked.n || holds(message, asked.id) || holds(message, asked.request),
  );
  // A later request may ask for the same, so only a message that followed from this one counts.
  const isOwnLoss =
    ofRequest !== undefined &&
    lastingLossOf(ofRequest, trace)?.to === node &&
    followersOf(asked, trace).has(ofRequest.n);
  const last = isOwnLoss ? ofRequest : arrivals.at(-1);
  const lost = last && lossOf(last, trace);
  if (last === undefined || lost?.to !== node) return undefined;
  const { end, said, advice } = retryTimerOf(asked, own, trace);
  const so = said
    .replace('send it again', 'make it ask again')
    .replace('for it', `for ${requestIn(asked, trace)}`);
  return {
    at: end ?? lost.event,
    events: [asked, last, lost.event],
    conclusion: `${last.node}'s ${nameOf(lost.message)} to ${node} was lost${placeOf(lost)}, and ${node} ${so}`,
    advice,
  };
}

/** Explains a request whose own timer has ended after a lost attempt, while the node keeps timers for other things. */
function abandoned(asked: Asked, own: readonly TraceEvent[], trace: Trace): Stall | undefined {
  const followers = followersOf(asked, trace);
  const ofRequest = own.filter(({ n }) => followers.has(n));
  const [last, attempt] = [ofRequest.at(-1), ofRequest.findLast(hasSent)];
  const lost = attempt && lossOf(attempt, trace);
  if (last?.kind !== 'timer' || timersSetIn(last).length > 0 || lost === undefined)
    return undefined;
  const { names, areKnown } = retryTimersOf(asked, trace);
  // Another timer may have taken over the retries.
  const isSentLater = own
    .filter(({ n }) => n > last.n)
    .flatMap(messagesOf)
    .some((message) => holds(message, asked.id) || holds(message, asked.request));
  if (!areKnown || !names.includes(last.timer) || isSentLater) return undefined;
  const { end, said, advice } = retryTimerOf(asked, own, trace);
  // Other requests may use a timer of the same name.
  if (end !== last) return undefined;
  return {
    at: last,
    events: [asked, lost.event],
    conclusion: `${asked.node}'s last ${nameOf(lost.message)} for ${requestIn(asked, trace)} was lost${placeOf(lost)}, and ${asked.node} ${said}`,
    advice,
  };
}

/** A node that waits for longer than this part of the test's time is too patient. */
const LONG_WAIT = 1 / 4;

/** Explains a stall in which a node would ask again, but only after a long time. */
function patient(
  asked: Asked,
  own: readonly TraceEvent[],
  { trace, withinMs }: { readonly trace: Trace; readonly withinMs: number },
): Stall | undefined {
  // Without a first attempt, later messages may have nothing to do with the request.
  if (!hasSent(asked)) return undefined;
  // The node may have a timer for each request, or one for all that another request has set.
  const followers = followersOf(asked, trace);
  const attempts = own.filter(hasSent);
  const ofRequest = attempts.findLast(({ n }) => followers.has(n));
  const last =
    ofRequest !== undefined && keepsTimerOf(ofRequest, own) ? ofRequest : attempts.at(-1);
  const timer = last?.effects.findLast((effect) => effect.do === 'timer');
  // In other events, the node sends something else than another attempt.
  if (last === undefined || (last !== asked && last.kind !== 'timer')) return undefined;
  if (timer?.do !== 'timer' || timer.dueMs === undefined) return undefined;
  const waitMs = Math.round(timer.dueMs - last.t / 1000);
  const endMs = (trace.end?.t ?? trace.events.at(-1)?.t ?? 0) / 1000;
  if (waitMs < withinMs * LONG_WAIT || timer.dueMs < endMs) return undefined;
  return {
    at: last,
    events: [asked],
    conclusion: `at #${last.n}, ${asked.node} sent its last attempt and set its timer ${timer.name} for ${waitMs} ms: until then it does not repeat that attempt`,
    advice: `Let ${asked.node} try again sooner: the network may be whole again at any moment. If it waits longer after each attempt, do so only up to a limit.`,
  };
}

/** Whether the last timer that an event set was neither set again nor cancelled. */
function keepsTimerOf(event: TraceEvent, own: readonly TraceEvent[]): boolean {
  const timer = event.effects.findLast((effect) => effect.do === 'timer');
  const later = own.filter(({ n }) => n > event.n).flatMap(({ effects }) => effects);
  return (
    timer !== undefined && !later.some((effect) => 'name' in effect && effect.name === timer.name)
  );
}

/** Explains a stall in which the node that has to answer has no timer and gets no more messages: it should have acted before. */
function lastWord(asked: Asked, own: readonly TraceEvent[], trace: Trace): Stall | undefined {
  const last = own.at(-1);
  if (last?.kind !== 'message') return undefined;
  const { end, said, advice } = retryTimerOf(asked, own, trace);
  const endsOther = end?.effects.some(
    (effect) => effect.do === 'respond' && effect.id !== asked.id,
  );
  // Without a loss, the node had no need of its timer.
  if (end !== undefined && end.kind !== 'timer' && endsOther === true && hasLoss(asked, trace)) {
    const conclusion = `${asked.node} ${said.replace('for it', `for ${requestIn(asked, trace)}`)}`;
    return { at: end, events: [asked], conclusion, advice };
  }
  const heard = `the last that ${asked.node} heard was ${nameOf(last.message)} from ${last.from} (#${last.n})`;
  const open = `it has no timer, and ${requestIn(asked, trace)} is still open`;
  const followers = followersOf(asked, trace);
  const other = last.effects.find((effect) => effect.do === 'respond');
  if (other !== undefined && !followers.has(last.n)) {
    return {
      at: own.findLast(({ kind, n }) => kind === 'message' && followers.has(n)) ?? asked,
      events: [asked, last],
      conclusion: `${heard}, and with that it answered ${requestIn(other, trace)}; ${open}`,
      advice: `Follow the messages for ${requestIn(asked, trace)} from #${asked.n} on. Either ${asked.node} got all it needed and did not go on, or it still waits for a message.`,
    };
  }
  return {
    at: last,
    events: [asked, ...[trace.eventAt(last.cause[0])].filter((event) => event !== undefined)],
    conclusion: `${heard}; ${open}`,
    advice: `Either ${asked.node} had all it needed to go on at #${last.n}, or another node has not sent it a message that it waits for.`,
  };
}

/** Whether a message was lost that followed from a request. */
function hasLoss(asked: Asked, trace: Trace): boolean {
  const followers = followersOf(asked, trace);
  return trace.events.some((event) => followers.has(event.n) && lossOf(event, trace) !== undefined);
}
