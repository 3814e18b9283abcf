import type { Trace, TraceEvent } from '@netsplit/simulator/trace';

/** The kinds of events, in the order of their codes in {@link Columns.kind}. */
export const KINDS = [
  'start',
  'message',
  'timer',
  'request',
  'drop',
  'fault',
  'sync',
  'timeout',
] as const;
export type EventKind = (typeof KINDS)[number];

export const KIND = {
  start: 0,
  message: 1,
  timer: 2,
  request: 3,
  drop: 4,
  fault: 5,
  sync: 6,
  timeout: 7,
} as const;

/** Bits of {@link Columns.marks}. */
export const MARK = {
  output: 1,
  response: 2,
  violation: 4,
  crash: 8,
  error: 16,
  note: 32,
} as const;

/** Bits of {@link Columns.topics}. */
export const TOPIC = {
  /** The event is a timer, or sets or cancels one. */
  timers: 1,
  /** The event is a client's request, its loss or its timeout, or answers one. */
  clients: 2,
  /** The event is a fault or a start, or its node crashes or stops in it. */
  faults: 4,
  /** The event writes to its node's disk. */
  writes: 8,
} as const;

export const NONE = -1;

/**
 * The events of a run as typed arrays, by position in the trace, so that a hundred thousand events can be
 * drawn and searched without touching objects.
 */
export interface Columns {
  readonly count: number;
  readonly timeUs: Float64Array;
  /** The node's lane; NONE for events of the whole cluster. */
  readonly lane: Int16Array;
  readonly kind: Uint8Array;
  readonly marks: Uint8Array;
  /** The {@link TOPIC} bits of each event. A pass over one topic skips all other events: see {@link eachAbout}. */
  readonly topics: Uint8Array;
  /** The number of messages that each event sends, with duplicates. */
  readonly sends: Int32Array;
  /** Position of the event that caused this one, or NONE. */
  readonly cause: Int32Array;
  /** The event's index among the consequences of its cause. */
  readonly consequence: Float64Array;
  /** Position of the previous and of the next event of the lane, or NONE. */
  readonly previous: Int32Array;
  readonly next: Int32Array;
}

export function columnsOf(trace: Trace, laneOf: (node: string) => number): Columns {
  const { events } = trace;
  const count = events.length;
  const columns: Columns = {
    count,
    timeUs: new Float64Array(count),
    lane: new Int16Array(count),
    kind: new Uint8Array(count),
    marks: new Uint8Array(count),
    topics: new Uint8Array(count),
    sends: new Int32Array(count),
    cause: new Int32Array(count),
    consequence: new Float64Array(count),
    previous: new Int32Array(count),
    next: new Int32Array(count).fill(NONE),
  };
  const lastOfLane = new Int32Array(trace.header.nodes.length + 1).fill(NONE);
  events.forEach((event, at) => {
    const lane = laneOf(event.node);
    columns.timeUs[at] = event.t;
    columns.lane[at] = lane;
    columns.kind[at] = KIND[event.kind];
    classify(event, at, columns);
    const causeNumber = event.cause[0];
    const cause = trace.positionOf(causeNumber);
    const isKnown = cause !== NONE && cause < at && events[cause]?.n === causeNumber;
    columns.cause[at] = isKnown ? cause : NONE;
    columns.consequence[at] = event.cause[1];
    if (isKnown && event.cause[1] === 0 && keepsCopy(events[cause])) linkCopy(at, cause, columns);
    // Events of the whole cluster have the lane NONE, which takes the first entry.
    const previous = lastOfLane[lane + 1] ?? NONE;
    columns.previous[at] = previous;
    if (previous !== NONE) columns.next[previous] = at;
    lastOfLane[lane + 1] = at;
  });
  for (const { n } of trace.violations) {
    const at = trace.positionOf(n);
    if (at !== NONE) columns.marks[at] = (columns.marks[at] ?? 0) | MARK.violation;
  }
  return columns;
}

function keepsCopy(event: TraceEvent | undefined): boolean {
  return (event?.kind === 'message' || event?.kind === 'drop') && event.again === true;
}

/** A trace names the earlier arrival as the cause of a copy that a person or a search made. This links the copy to the send instead. */
function linkCopy(at: number, earlier: number, { cause, consequence, sends }: Columns): void {
  const sent = cause[earlier] ?? NONE;
  if (sent === NONE) return;
  cause[at] = sent;
  consequence[at] = consequence[earlier] ?? 0;
  sends[sent] = (sends[sent] ?? 0) + 1;
}

/** Visits the events that are about one of some topics, in order. */
export function eachAbout(
  wanted: number,
  { events }: Trace,
  { topics }: Columns,
  visit: (event: TraceEvent, at: number) => void,
): void {
  for (let at = 0; at < topics.length; at++) {
    const event = ((topics[at] ?? 0) & wanted) === 0 ? undefined : events[at];
    if (event !== undefined) visit(event, at);
  }
}

/** Fills in an event's marks, its topics and the number of its sends. */
function classify(event: TraceEvent, at: number, columns: Columns): void {
  let marks = event.error === undefined ? 0 : MARK.error;
  let topics = topicOfKind(event);
  let sends = 0;
  for (const effect of event.effects) {
    switch (effect.do) {
      case 'send':
        sends += effect.copy === undefined ? 1 : 2;
        break;
      case 'timer':
      case 'cancel':
        topics |= TOPIC.timers;
        break;
      case 'respond':
        marks |= MARK.response;
        topics |= TOPIC.clients;
        break;
      case 'output':
        marks |= MARK.output;
        break;
      case 'note':
      case 'log':
        marks |= MARK.note;
        break;
      case 'write':
        topics |= TOPIC.writes;
        break;
      case 'sync':
        break;
    }
  }
  if (event.crashedAfter !== undefined || event.stopped !== undefined) {
    marks |= MARK.crash;
    topics |= TOPIC.faults;
  }
  columns.marks[at] = marks;
  columns.topics[at] = topics;
  columns.sends[at] = sends;
}

function topicOfKind(event: TraceEvent): number {
  switch (event.kind) {
    case 'message':
    case 'sync':
      return 0;
    case 'timer':
      return TOPIC.timers;
    case 'request':
    case 'timeout':
      return TOPIC.clients;
    case 'drop':
      return event.request === undefined ? 0 : TOPIC.clients;
    case 'start':
    case 'fault':
      return TOPIC.faults;
  }
}
