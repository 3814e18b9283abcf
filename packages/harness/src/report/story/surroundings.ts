import { nameOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { crashBegunBy, isIdleCrash } from '../events/crash.ts';
import { healsNothing } from '../events/healing.ts';
import { isBeside } from '../events/question.ts';
import { isShown } from '../events/shown.ts';

/** A report shows at most this many events, so that a reader can follow them at a glance. */
export const MOST_EVENTS = 10;

/**
 * Chooses the most important of some events, and adds faults and lost messages that lie between them. Returns all in the order of
 * the run.
 *
 * @param events the most important first
 */
export function withSurroundings(
  events: readonly (TraceEvent | undefined)[],
  trace: Trace,
): readonly TraceEvent[] {
  const chosen = new Set<TraceEvent>();
  for (const event of events) {
    if (event === undefined || chosen.size === MOST_EVENTS) continue;
    const isEnd = chosen.size === 0;
    if (!isEnd && isIdle(event, trace)) continue;
    if (isEnd || !(isBeside(event) || isFirstStart(event) || isRepeated(event, chosen))) {
      chosen.add(event);
    }
  }
  const numbers = new Set([...chosen].map(({ n }) => n));
  const [first, last] = [Math.min(...numbers), Math.max(...numbers)];
  const between = trace.events.filter(
    (event) =>
      event.n > first &&
      event.n < last &&
      (event.kind === 'fault'
        ? !isHealedAtOnce(event, trace) && !isIdle(event, trace)
        : event.kind === 'drop' && numbers.has(event.cause[0])),
  );
  const faultBefore = trace.events.findLast(
    (event) => event.kind === 'fault' && event.n < first && !isIdle(event, trace),
  );
  const [end] = chosen;
  // A crash of the node itself explains what it no longer knows, so less important events make room for it.
  const showsRestart = [...chosen].some(
    (event) => event.kind === 'start' && event.incarnation > 0 && event.node === end?.node,
  );
  const since = showsRestart ? 0 : first;
  const lastCrash = trace.events.findLast(
    (event) =>
      event.n >= since && event.n < last && end !== undefined && isCrashOf(end.node, event, trace),
  );
  if (lastCrash !== undefined && !chosen.has(lastCrash)) {
    const leastImportant = [...chosen].at(-1);
    if (chosen.size === MOST_EVENTS && leastImportant) chosen.delete(leastImportant);
    chosen.add(lastCrash);
  }
  for (const event of [...between.toReversed(), ...(faultBefore ? [faultBefore] : [])]) {
    if (chosen.size < MOST_EVENTS) chosen.add(event);
  }
  return [...chosen].toSorted((one, other) => one.n - other.n);
}

function isIdle(event: TraceEvent, trace: Trace): boolean {
  return isIdleCrash(event, trace) || healsNothing(event, trace);
}

/** Whether a split or cut was healed in the same instant, before it cost a message. */
function isHealedAtOnce(event: Extract<TraceEvent, { kind: 'fault' }>, trace: Trace): boolean {
  const kind = trace.faultOf(event)?.kind;
  if (kind !== 'partition' && kind !== 'cut') return false;
  for (let n = event.n + 1; ; n++) {
    const later = trace.eventAt(n);
    if (later?.t !== event.t || later.kind === 'drop') return false;
    if (later.kind === 'fault' && trace.faultOf(later)?.kind === 'heal') return true;
  }
}

/** Whether a node crashed in an event: by a fault, or in the middle of its handler. */
function isCrashOf(node: NodeId, event: TraceEvent, trace: Trace): boolean {
  if (event.kind === 'drop') return false;
  if (event.kind !== 'fault') return event.node === node && event.crashedAfter !== undefined;
  return crashBegunBy(event, trace)?.node === node && !isIdleCrash(event, trace);
}

function isFirstStart(event: TraceEvent): boolean {
  return event.kind === 'start' && event.incarnation === 0;
}

/** Whether a timer did the same here as in an event that is already chosen. Showing it once is enough. */
function isRepeated(event: TraceEvent, chosen: ReadonlySet<TraceEvent>): boolean {
  if (event.kind !== 'timer' || isShown(event)) return false;
  return [...chosen].some(
    (other) =>
      other.kind === 'timer' &&
      other.node === event.node &&
      other.timer === event.timer &&
      deedsOf(other) === deedsOf(event),
  );
}

/** The kinds of an event's effects, without values. */
function deedsOf({ effects }: TraceEvent): string {
  const deeds = effects.map((effect) => {
    if (effect.do === 'send')
      return `${nameOf(effect.message)} to ${effect.to}${effect.lost === true ? ', lost' : ''}`;
    return `${effect.do} ${'name' in effect ? effect.name : ''}`;
  });
  return deeds.join();
}
