import { changesOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { holds, isSame, Values } from '../words/values.ts';

/** A value is followed back through at most this many events. */
const LONGEST_WAY = 8;
/** How many earlier events of a node are searched for the one that wrote a value. */
const FAR_BACK = 2000;

/** One event on the way from a wrong value back to its origin. */
export interface Step {
  readonly event: TraceEvent;
  /** The value, or the part of it, that the event got from its message, its request or the node's state; absent if it is new. */
  readonly value?: unknown;
  /** The earlier event of the same node that wrote this value into its state. */
  readonly written?: TraceEvent;
}

/**
 * Follows a value back from the event that shows it: to the message that brought it, to the event that wrote it into the
 * sender's state, and so on to the event that made it.
 */
export function wayBackFrom(end: TraceEvent, trace: Trace): readonly Step[] {
  const values = new Values(trace);
  const steps: Step[] = [];
  let event: TraceEvent | undefined = end;
  let parts = values.partsOf(shownBy(end));
  while (event !== undefined && steps.length < LONGEST_WAY) {
    const step = stepFrom(event, parts, trace);
    steps.push(step);
    parts = values.partsOf('value' in step ? step.value : bodyOf(event));
    event = step.written ?? trace.eventAt(event.cause[0]);
  }
  return steps;
}

/** Finds out where an event had a value from: its message or request, its own handler, or the node's earlier state. */
function stepFrom(event: TraceEvent, parts: readonly unknown[], trace: Trace): Step {
  const body = bodyOf(event);
  for (const value of parts) {
    if (holds(body, value)) return { event, value };
    if (hasWritten(event, value)) return { event };
    const written = writerOf(value, event, trace);
    if (written !== undefined) return { event, value, written };
  }
  return { event };
}

/** The last earlier event of the same node that wrote a value into its state. */
function writerOf(value: unknown, { n, node }: TraceEvent, trace: Trace): TraceEvent | undefined {
  const end = trace.positionOf(n);
  for (let at = end - 1; at >= Math.max(0, end - FAR_BACK); at--) {
    const event = trace.events[at];
    if (event?.node !== node || event.kind === 'drop' || event.kind === 'fault') continue;
    // A restart empties the memory, so no earlier event can have written the value.
    if (event.kind === 'start') return undefined;
    if (hasWritten(event, value)) return event;
  }
  return undefined;
}

function hasWritten({ state = [] }: TraceEvent, value: unknown): boolean {
  return state.some(([, written]) => holds(written, value));
}

/**
 * Finds an earlier event in which the node made the same output for the same message: a request that took effect twice. The
 * texts that message and output share must be equal in both events, and so must the nodes that the output names. Numbers,
 * such as a counter, may differ if the later message is a retry of the earlier one.
 */
export function sameBefore(end: TraceEvent, trace: Trace): TraceEvent | undefined {
  if (end.kind !== 'message') return undefined;
  const values = new Values(trace);
  for (const effect of end.effects) {
    if (effect.do !== 'output') continue;
    const texts = values
      .partsOf(effect.data)
      .filter((part) => typeof part === 'string' && holds(end.message, part));
    if (texts.length === 0) continue;
    const nodes = trace.header.nodes.filter(({ id }) => holds(effect.data, id));
    const alike = trace.events.filter(
      (event) =>
        event.n < end.n &&
        event.kind === 'message' &&
        event.node === end.node &&
        event.from === end.from &&
        event.effects.some(
          (other) =>
            other.do === 'output' &&
            other.kind === effect.kind &&
            nodes.every(({ id }) => holds(other.data, id)) &&
            texts.every((text) => holds(other.data, text) && holds(event.message, text)),
        ),
    );
    const copy = alike.findLast((event) => isSame(bodyOf(event), end.message));
    return (
      copy ?? alike.findLast((event) => firstAttemptOf(event, trace) === firstAttemptOf(end, trace))
    );
  }
  return undefined;
}

/** The latest earlier delivery of an equal message on the same link. */
export function earlierCopyOf(end: TraceEvent, trace: Trace): TraceEvent | undefined {
  if (end.kind !== 'message') return undefined;
  return trace.events.findLast(
    (event) =>
      event.n < end.n &&
      event.kind === 'message' &&
      event.node === end.node &&
      event.from === end.from &&
      isSame(event.message, end.message),
  );
}

/** The number of the event that sent a message first, before timers sent it again. */
export function firstAttemptOf({ cause }: TraceEvent, trace: Trace): number | undefined {
  let sending = trace.eventAt(cause[0]);
  while (sending?.kind === 'timer') sending = trace.eventAt(sending.cause[0]);
  return sending?.n;
}

/** A value that a node removed from its state, and the event that removed it. */
export interface Forgotten {
  readonly event: TraceEvent;
  /** `sessions[c1].answers[1]` */
  readonly what: string;
}

/** Finds the event between `first` and `end` in which the node lost something that `first` had written, such as an answer. */
export function forgottenBetween(
  first: TraceEvent,
  end: TraceEvent,
  trace: Trace,
): Forgotten | undefined {
  const written = (first.state ?? []).map(([path]) => JSON.stringify(path).slice(0, -1));
  const between = trace.events.slice(trace.positionOf(first.n) + 1, trace.positionOf(end.n));
  for (const event of between) {
    if (event.node !== end.node) continue;
    if (event.kind === 'start') return { event, what: 'its memory' };
    const removed = (event.state ?? []).find((change) => {
      const path = JSON.stringify(change[0]).slice(0, -1);
      return change.length === 1 && written.some((one) => path.startsWith(one));
    });
    if (removed === undefined) continue;
    const what = changesOf({ ...event, state: [removed] }, trace).find(
      ({ kind }) => kind === 'removed',
    )?.label;
    if (what !== undefined) return { event, what };
  }
  return undefined;
}

/** The last output or response of an event; its last message, if it has neither. */
export function shownBy({ effects }: TraceEvent): unknown {
  const shown = effects.flatMap((effect) => {
    if (effect.do === 'respond') return [effect.response];
    return effect.do === 'output' ? [effect.data] : [];
  });
  if (shown.length > 0) return shown.at(-1);
  return effects.flatMap((effect) => (effect.do === 'send' ? [effect.message] : [])).at(-1);
}

function bodyOf(event: TraceEvent): unknown {
  if (event.kind === 'message') return event.message;
  return event.kind === 'request' ? event.request : undefined;
}
