import type { NodeId, RequestId, Trace, TraceEvent } from '@netsplit/simulator';
import { mayHaveGivenUpEarly } from './changed-attempts.ts';
import { didNothing } from '../events/did-nothing.ts';
import type { Asked } from '../events/heartbeats.ts';
import { leftOver } from './left-over.ts';
import { listed } from '../words/listed.ts';
import { listedNodes } from '../words/node-names.ts';
import { openTimers, runningNodes } from '../events/open-timers.ts';
import { postponedTimer } from './postponed-timer.ts';
import { isQuestion } from '../events/question.ts';
import { roleIn } from './role.ts';
import { sameReplies } from './same-replies.ts';
import { silentSince } from './silence.ts';
import type { Stall } from './stall-explanation.ts';
import { standstillOf } from './standstill.ts';
import { whyUnanswered } from './unanswered.ts';

/** The goal that a run did not reach in time, and what was still open at its end. */
interface Goal {
  readonly goal: string;
  readonly withinMs: number;
  /** The requests that wait for an answer, the oldest first. */
  readonly unanswered: readonly RequestId[];
  /** Nothing was pending at the end. */
  readonly stuck: boolean;
}

/** Finds the node that should have acted in a stalled run, and why it did not. Undefined if the events do not show it. */
export function stallOf(
  trace: Trace,
  { goal, withinMs, unanswered, stuck }: Goal,
): Stall | undefined {
  const timers = openTimers(trace);
  const asked = awaitedIn(trace, { goal, unanswered });
  for (const request of asked) {
    const found = whyUnanswered(request, trace, { timers, goal, withinMs });
    if (found) return found;
  }
  return (
    neverBegun(trace) ??
    (unanswered.length > 0 ? undefined : withoutTimer(timers, trace)) ??
    standstillUnlessHasty(goal, asked, trace) ??
    silentSince(trace, { timers, withinMs }) ??
    (stuck ? leftOver(trace) : asked[0] && sameReplies(asked[0], trace)) ??
    postponedTimer(trace, { timers, withinMs })
  );
}

/**
 * A timer that is too short looks like a standstill, and only the fields tell the two apart. A long run whose story has no
 * advice is told again with its early fields.
 */
function standstillUnlessHasty(
  goal: string,
  asked: readonly Asked[],
  trace: Trace,
): Stall | undefined {
  const stall = standstillOf(goal, trace, { asked });
  const [oldest] = asked;
  if (stall === undefined || oldest === undefined) return stall;
  return mayHaveGivenUpEarly(oldest, trace) ? { ...stall, advice: undefined } : stall;
}

/** The events of the requests that a stalled test waits for, the oldest first. A node that is down owes no answer. */
export function awaitedIn(
  trace: Trace,
  { goal, unanswered }: Pick<Goal, 'goal' | 'unanswered'>,
): readonly Asked[] {
  const running = runningNodes(trace);
  const open = unanswered.flatMap((id) => {
    const request = trace.events.find((event) => event.kind === 'request' && event.id === id);
    return request?.kind === 'request' && running.has(request.node) ? [request] : [];
  });
  // A test may cut one client off on purpose, and wait for another.
  const words = new Set(goal.match(/\w+/g));
  for (const { id, node } of open) if (words.has(id) && !trace.has(id)) words.add(node);
  const awaited = open.filter(({ node }) => words.has(node));
  return awaited.length > 0 ? awaited : open;
}

/** Explains a run in which the nodes only started. */
function neverBegun(trace: Trace): Stall | undefined {
  const starts = trace.events.filter((event) => event.kind !== 'fault' && !isQuestion(event));
  const isIdle = ({ kind, effects }: TraceEvent): boolean =>
    kind === 'start' && effects.every((effect) => effect.do !== 'send' && effect.do !== 'timer');
  const [first] = starts;
  if (first === undefined || !starts.every(isIdle)) return undefined;
  const nodes = [...new Set(starts.map(({ node }) => node))];
  const [their, they] = nodes.length === 1 ? ['its', 'it'] : ['their', 'they'];
  return {
    at: first,
    events: [],
    conclusion: `${listedNodes(nodes)} did nothing after ${their} start: ${they} sent no message and set no timer`,
    advice: 'Let onStart set a timer or send a message. Otherwise no other handler is ever called.',
    needsGuide: true,
  };
}

/** Explains why a node that always needs a timer has none. Undefined if it has one. */
export function idleSince(node: NodeId, trace: Trace): Stall | undefined {
  const timers = openTimers(trace).get(node);
  return timers && withoutTimer(new Map([[node, timers]]), trace);
}

/** Explains a stall by nodes that set a timer at their start and have none now, so that nothing makes them act. */
function withoutTimer(timers: ReturnType<typeof openTimers>, trace: Trace): Stall | undefined {
  const idle = [...timers].flatMap(([node, { names, isStanding, lastLost }]) =>
    isStanding && names.size === 0 && lastLost !== undefined ? [{ node, lastLost }] : [],
  );
  const [latest] = idle.toSorted((one, other) => other.lastLost.n - one.lastLost.n);
  if (latest === undefined) return undefined;
  const last = trace.events.at(-1)?.n ?? 0;
  const said = idle.map(({ node }) => {
    const role = roleIn(trace.stateAt(last).get(node));
    return role === undefined ? node : `${node} (${role})`;
  });
  const { node, lastLost } = latest;
  const [have, them] = idle.length === 1 ? ['has', 'it'] : ['have', 'them'];
  const end = lastLost.kind === 'timer' ? 'fired' : 'was cancelled';
  const unreached = didNothing(lastLost, trace)
    ? " That handler did nothing at all: if your code has the line, check the conditions before it, and the timer's name."
    : '';
  return {
    at: lastLost,
    events: idle.map((one) => one.lastLost),
    conclusion: `${listed(said)} ${have} no timer, so nothing makes ${them} act; the last one ${end} at #${lastLost.n}`,
    advice: `Let ${node} set its timer again before the handler of #${lastLost.n} ends.${unreached}`,
  };
}
