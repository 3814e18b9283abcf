// Explains an error in a handler by an earlier event, where the run shows one.

import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import { requestIn } from '../words/named.ts';
import { earlierCopyOf, firstAttemptOf, forgottenBetween } from '../events/provenance.ts';
import { isOfOneKind } from '../events/sent.ts';
import { fieldsOf, holds, isSame } from '../words/values.ts';

/** The earlier events that explain an error, the explanation, and what to do. */
export interface ErrorCause {
  readonly events: readonly TraceEvent[];
  readonly conclusion: string;
  readonly advice: string;
}

/** Explains why the handler of the event `end` threw. Undefined if no earlier event explains it. */
export function errorCauseAt(end: TraceEvent, trace: Trace): ErrorCause | undefined {
  return (
    secondCopy(end, trace) ??
    secondReply(end, trace) ??
    leftTimer(end, trace) ??
    changedRetry(end, trace) ??
    replyToItself(end, trace)
  );
}

/** Code that throws at a second copy of a message has often removed something at the first. */
function secondCopy(end: TraceEvent, trace: Trace): ErrorCause | undefined {
  const first = earlierCopyOf(end, trace);
  if (first?.kind !== 'message' || !hasChanged(first)) return undefined;
  // Heartbeats are equal, too. If other events have changed the node since, any of them may be the cause.
  const isLatest = !trace.events.some(
    (event) => event.node === end.node && event.n > first.n && event.n < end.n && hasChanged(event),
  );
  if (!isLatest && first.state?.some((change) => change.length === 1) !== true) return undefined;
  return {
    events: [first],
    conclusion: `${first.node} had got the same ${nameOf(first.message)} from ${first.from} before, at #${first.n}`,
    advice: `A message may come twice. If the line needs something that #${first.n} has removed or changed, let onMessage check for that first.`,
  };
}

function hasChanged({ state = [] }: TraceEvent): boolean {
  return state.length > 0;
}

/** A reply comes for a request that the node has answered, and has probably forgotten. */
function secondReply(end: TraceEvent, trace: Trace): ErrorCause | undefined {
  const served = end.kind === 'message' ? trace.eventAt(end.cause[0]) : undefined;
  if (served?.kind !== 'message' || served.from !== end.node) return undefined;
  const asked = trace.eventAt(firstAttemptOf(served, trace) ?? 0);
  // One timer may send the requests of several calls again.
  if (asked?.kind !== 'request' || !holds(served.message, asked.request)) return undefined;
  const answer = trace.events.find(
    ({ n, effects }) =>
      n < end.n && effects.some((effect) => effect.do === 'respond' && effect.id === asked.id),
  );
  if (answer === undefined) return undefined;
  const other = requestRepliedToIn(answer, trace);
  if (other !== undefined && other !== asked) {
    return {
      events: [answer],
      conclusion: `${end.node} had answered ${requestIn(asked, trace)} at #${answer.n}, when it got the reply to ${requestIn(other, trace)}`,
      advice: `Look at how #${answer.n} finds the id for respond. Each open request needs an entry of its own, and a reply has to name that entry.`,
    };
  }
  return {
    events: [answer],
    conclusion: `${end.node} had answered ${requestIn(asked, trace)} at #${answer.n}. #${end.n} is a late reply to the same request`,
    advice:
      hasChanged(asked) && !hasChanged(answer)
        ? `${end.node} changed no field when it responded at #${answer.n}. Let it forget the request and cancel its timer there, and ignore replies to forgotten requests.`
        : `A request that was sent twice may get two replies. If the line needs something that #${answer.n} has removed, let onMessage return when it is gone.`,
  };
}

/** The request whose first message this event is the direct reply to, if the event responds only once. */
function requestRepliedToIn(reply: TraceEvent, trace: Trace): Asked | undefined {
  if (reply.effects.filter((effect) => effect.do === 'respond').length > 1) return undefined;
  const served = reply.kind === 'message' ? trace.eventAt(reply.cause[0]) : undefined;
  // A server may reply to waiting requests in the same event.
  if (served?.kind !== 'message' || !sendsOnce(served)) return undefined;
  const asked = trace.eventAt(served.cause[0]);
  return asked?.kind === 'request' && asked.node === reply.node && sendsOnce(asked)
    ? asked
    : undefined;
}

function sendsOnce({ effects }: TraceEvent): boolean {
  return effects.filter((effect) => effect.do === 'send').length === 1;
}

/** A timer is named for an entry of the node's state, and fires after the node has removed that entry. */
function leftTimer(end: TraceEvent, trace: Trace): ErrorCause | undefined {
  if (end.kind !== 'timer') return undefined;
  const set = trace.eventAt(firstAttemptOf(end, trace) ?? 0);
  if (set?.kind !== 'request' && set?.kind !== 'message') return undefined;
  const words = new Set(end.timer.match(/\w+/g));
  const state = set.state?.filter(([[, ...steps]]) =>
    JSON.stringify(steps.slice(-1))
      .match(/\w+/g)
      ?.some((word) => words.has(word)),
  );
  const forgot = forgottenBetween({ ...set, state }, end, trace);
  if (forgot === undefined) return undefined;
  return {
    events: [forgot.event],
    conclusion: `At #${forgot.event.n} ${end.node} removed ${forgot.what}, and its timer '${end.timer}' went on running`,
    advice: `If the line needs ${forgot.what}, cancel the timer where you remove that: this.cancelTimer('${end.timer}'). If you have such a call, check that it runs, and that it gets exactly this string. Or let onTimer return if the entry is gone.`,
  };
}

/** The first attempt had the client's request in a field, and the retry has something else there. */
function changedRetry(end: TraceEvent, trace: Trace): ErrorCause | undefined {
  if (end.kind !== 'message') return undefined;
  const retry = trace.eventAt(end.cause[0]);
  const asked = trace.eventAt(firstAttemptOf(end, trace) ?? 0);
  if (retry?.kind !== 'timer' || asked?.kind !== 'request') return undefined;
  const first = asked.effects.find((effect) => effect.do === 'send')?.message;
  if (first === undefined || !isOfOneKind(first, end.message)) return undefined;
  const [field] = [...fieldsOf(first)].find(([, value]) => isSame(value, asked.request)) ?? [];
  if (field === undefined) return undefined;
  // One timer may send the requests of several calls again.
  const sent = fieldsOf(end.message).get(field);
  if (trace.events.some((event) => event.kind === 'request' && isSame(event.request, sent))) {
    return undefined;
  }
  return {
    events: [asked, retry],
    conclusion: `${asked.node}'s first ${nameOf(first)} (#${asked.n}) had the request in its field '${field}'. Its retry (#${retry.n}) has another value there`,
    advice: `Look at what onTimer of ${asked.node} sends. A retry carries the same request as the first attempt.`,
  };
}

/** A node throws at its own reply. A node that has sent to others, too, may mean to send to itself. */
function replyToItself(end: TraceEvent, trace: Trace): ErrorCause | undefined {
  if (end.kind !== 'message' || end.from !== end.node) return undefined;
  const served = trace.eventAt(end.cause[0]);
  if (served?.kind !== 'message' || served.from === end.node) return undefined;
  const hasSentToOthers = trace.events.some(
    ({ node, effects }) =>
      node === end.node && effects.some((effect) => effect.do === 'send' && effect.to !== node),
  );
  if (hasSentToOthers) return undefined;
  return {
    events: [served],
    conclusion: `At #${served.n} ${end.node} got ${nameOf(served.message)} from ${served.from}, and sent its ${nameOf(end.message)} to itself`,
    advice: `If that message is meant for ${served.from}, send it to the node that asked: this.send(from, …).`,
  };
}
