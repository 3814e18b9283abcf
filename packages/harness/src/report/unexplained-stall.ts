import { causality, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Asked } from './heartbeats.ts';
import { requestIn } from './named.ts';
import { isQuestion } from './question.ts';
import { isShown } from './shown.ts';
import type { Stall } from './stall-explanation.ts';
import { trafficSince } from './traffic.ts';

/** How many of the last events are shown. */
const LAST_EVENTS = 4;
/** How many of the last outputs and answers are shown. */
const LAST_PROGRESS = 2;

const NO_CAUSE = 'no cause was found';

/**
 * Tells a stall for which no cause was found. It begins at the request that waits, or else at the last progress. The last event
 * of the run would blame a heartbeat, or a link that heals. Undefined if no node had an event.
 */
export function unexplainedStall(asked: Asked | undefined, trace: Trace): Stall | undefined {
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
    return { at: asked, events: event === undefined ? events : [event, ...events], conclusion };
  }
  const at = own.findLast(isNews) ?? own[0];
  if (at === undefined) return undefined;
  const conclusion = `${NO_CAUSE}. No node has made an output or answered a request since #${at.n}`;
  return { at, events, conclusion };
}

/** Whether an event is progress, or gives a node new work. */
function isNews(event: TraceEvent): boolean {
  return (
    isShown(event) || event.kind === 'request' || (event.kind === 'start' && event.incarnation > 0)
  );
}
