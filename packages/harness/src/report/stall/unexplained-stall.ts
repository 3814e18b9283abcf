import { causality, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import { idleTimers } from './idle-timers.ts';
import { nodesIn, requestIn } from '../words/named.ts';
import { openTimers, runningNodes } from '../events/open-timers.ts';
import { isQuestion } from '../events/question.ts';
import { isShown } from '../events/shown.ts';
import type { Stall } from './stall-explanation.ts';
import { trafficSince } from './traffic.ts';

/** How many of the last events are shown. */
const LAST_EVENTS = 4;
/** How many of the last outputs and answers are shown. */
const LAST_PROGRESS = 2;

/** After this share of a run, the rest is too short to count as silence. */
const ALMOST_ALL = 0.95;

const NO_CAUSE = 'no cause was found';

/**
 * Tells a stall for which no cause was found. It begins at the request that waits, or else at the last progress. The last event
 * of the run would blame a heartbeat, or a link that heals. Undefined if no node had an event.
 */
export function unexplainedStall(
  asked: Asked | undefined,
  goal: string,
  trace: Trace,
): Stall | undefined {
  const own = trace.events.filter(
    (event) => event.kind !== 'fault' && event.kind !== 'drop' && !isQuestion(event),
  );
  const progress = own.filter(isShown).slice(-LAST_PROGRESS).toReversed();
  const future = asked && new Set(causality(trace).future(asked.n));
  const [last, ...earlier] = own
    .filter(({ n }) => future?.has(n) ?? true)
    .slice(-LAST_EVENTS)
    .toReversed();
  const events = [...(last === undefined ? [] : [last]), ...progress, ...earlier];
  if (asked !== undefined) {
    const { said, event } = trafficSince(asked, trace);
    const conclusion = `${NO_CAUSE}. ${asked.node} has not answered ${requestIn(asked, trace)} (#${asked.n}). ${said}`;
    const shown = event === undefined ? events : [event, ...events];
    return withTimersOf(asked.node, { at: asked, events: shown, conclusion }, trace);
  }
  const asleep = stillAsleep(own, trace);
  if (asleep !== undefined) return asleep;
  const at = own.findLast(isNews) ?? own[0];
  if (at === undefined) return undefined;
  const lively = progress.find(({ t }) => t > ALMOST_ALL * (trace.end?.t ?? Infinity));
  const conclusion = lively
    ? `${NO_CAUSE}. Near the end of the run, the nodes still make outputs or answer requests (#${lively.n})`
    : `${NO_CAUSE}. No node has made an output or answered a request since #${at.n}`;
  const running = runningNodes(trace);
  const named = nodesIn(goal, trace).filter((node) => running.has(node));
  // Of several nodes in a goal, any may be the one that has to act.
  return withTimersOf(named.length === 1 ? named[0] : undefined, { at, events, conclusion }, trace);
}

/** Adds why the timers of the waiting node do not move the run on. */
function withTimersOf(node: NodeId | undefined, stall: Stall, trace: Trace): Stall {
  const idle = idleTimers(node, stall.at.n, trace);
  if (idle === undefined) return stall;
  const events = idle.event === undefined ? stall.events : [idle.event, ...stall.events];
  return { ...stall, events, conclusion: `${stall.conclusion}. ${idle.said}` };
}

/** Explains a run in which the nodes only started, because their first timers outlast the test. */
function stillAsleep(own: readonly TraceEvent[], trace: Trace): Stall | undefined {
  if (own.length < trace.events.length || own.some(({ kind }) => kind !== 'start'))
    return undefined;
  const open = openTimers(trace);
  const [first] = own
    .flatMap((at) =>
      at.effects.flatMap((effect) => (effect.do === 'timer' ? [{ ...effect, at }] : [])),
    )
    .filter(({ at, name }) => open.get(at.node)?.names.has(name))
    .toSorted((one, other) => (one.dueMs ?? 0) - (other.dueMs ?? 0));
  if (first?.dueMs === undefined || first.dueMs * 1000 <= (trace.end?.t ?? 0)) return undefined;
  const { at, name, dueMs } = first;
  return {
    at,
    events: [],
    conclusion: `no timer has fired yet. ${at.node} set its timer ${name} for ${Math.round(dueMs - at.t / 1000)} ms, and no timer is shorter`,
    advice:
      'If the work begins with that timer, make it shorter. setTimer takes a length in milliseconds.',
    needsGuide: true,
  };
}

/** Whether an event is progress, or gives a node new work. */
function isNews(event: TraceEvent): boolean {
  return (
    isShown(event) || event.kind === 'request' || (event.kind === 'start' && event.incarnation > 0)
  );
}
