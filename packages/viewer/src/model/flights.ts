import type { Trace } from '@netsplit/simulator/trace';
import type { Axis } from './axis.ts';
import { KIND, NONE, type Columns } from './columns.ts';

/** The fate of a message. `flying`: the run ended before it was due. */
export const FATE = { delivered: 0, dropped: 1, lost: 2, flying: 3 } as const;

/** The messages of a run, in the order of sending. A duplicate is a flight of its own. */
export interface Flights {
  readonly count: number;
  /** The position of the event that sent it, and of the event where it ended, or NONE. */
  readonly sent: Int32Array;
  readonly ended: Int32Array;
  readonly from: Int16Array;
  readonly to: Int16Array;
  readonly fate: Uint8Array;
  /** The index of the send among the effects of its event. */
  readonly effect: Uint16Array;
  /** By event position: the flight that ended there, or NONE. */
  readonly endingAt: Int32Array;
  /**
   * By event position: the first flight that the event sent. Its flights end where those of the next event
   * begin.
   */
  readonly firstOf: Int32Array;
}

/** Stands for the consequence of a flight that is reserved for a copy. */
const SPARE = -2;

export function flightsOf(
  trace: Trace,
  columns: Columns,
  laneOf: (node: string) => number,
): Flights {
  const firstOf = new Int32Array(columns.count + 1);
  let count = 0;
  for (let at = 0; at < columns.count; at++) {
    count += columns.sends[at] ?? 0;
    firstOf[at + 1] = count;
  }
  const flights: Flights = {
    count,
    sent: new Int32Array(count),
    ended: new Int32Array(count).fill(NONE),
    from: new Int16Array(count),
    to: new Int16Array(count),
    fate: new Uint8Array(count),
    effect: new Uint16Array(count),
    endingAt: new Int32Array(columns.count).fill(NONE),
    firstOf,
  };
  /** By flight: its index among the consequences of the event that sent it, or NONE. */
  const consequences = new Float64Array(count);
  let next = 0;
  const begin = (at: number, effect: number, to: string, consequence: number | undefined): void => {
    consequences[next] = consequence ?? NONE;
    flights.sent[next] = at;
    flights.from[next] = columns.lane[at] ?? NONE;
    flights.to[next] = laneOf(to);
    flights.fate[next] = consequence === undefined ? FATE.lost : FATE.flying;
    flights.effect[next] = Math.min(effect, 0xffff);
    next += 1;
  };
  trace.events.forEach((event, at) => {
    endFlight(at, flights, consequences, columns);
    if (columns.sends[at] === 0) return;
    event.effects.forEach((one, index) => {
      if (one.do !== 'send') return;
      begin(at, index, one.to, one.lost === true ? undefined : one.i);
      if (one.copy !== undefined) begin(at, index, one.to, one.copy);
    });
    // The other flights are copies that were made on arrival. `endFlight` fills them in.
    while (next < (firstOf[at + 1] ?? 0)) begin(at, 0, event.node, SPARE);
  });
  return flights;
}

/** Ends the flight that an event delivers or drops, if there is one. */
function endFlight(
  at: number,
  flights: Flights,
  consequences: Float64Array,
  columns: Columns,
): void {
  const kind = columns.kind[at];
  const cause = columns.cause[at] ?? NONE;
  if ((kind !== KIND.message && kind !== KIND.drop) || cause === NONE) return;
  // An event sends few messages, so searching them is faster than a table of all.
  let flight = flights.firstOf[cause] ?? 0;
  const end = flights.firstOf[cause + 1] ?? 0;
  while (flight < end && consequences[flight] !== columns.consequence[at]) flight += 1;
  if (flight === end) return;
  if (flights.ended[flight] !== NONE) {
    const original = flight;
    while (flight < end && consequences[flight] !== SPARE) flight += 1;
    if (flight === end) return;
    consequences[flight] = NONE;
    flights.to[flight] = flights.to[original] ?? NONE;
    flights.effect[flight] = flights.effect[original] ?? 0;
  }
  flights.ended[flight] = at;
  flights.endingAt[at] = flight;
  flights.fate[flight] = kind === KIND.drop ? FATE.dropped : FATE.delivered;
}

/** The flights of a send: the message and its copies. */
export function flightsOfSend(flights: Flights, at: number, effect: number): readonly number[] {
  const found: number[] = [];
  for (let flight = flights.firstOf[at] ?? 0; flight < (flights.firstOf[at + 1] ?? 0); flight++) {
    if (flights.effect[flight] === effect) found.push(flight);
  }
  return found;
}

/** The length of a message's line if no event shows its end, in units of the axis. */
export const STUB = 1.1;

/** The place where a flight's line ends. */
export function endPlace(flights: Flights, flight: number, axis: Axis): number {
  const ended = flights.ended[flight] ?? NONE;
  if (ended !== NONE) return axis.at[ended] ?? 0;
  return (axis.at[flights.sent[flight] ?? 0] ?? 0) + STUB;
}

/**
 * By flight: the farthest place that this flight or an earlier one reaches. It never decreases, so a binary
 * search finds the first flight that can be visible in a window.
 */
export function reachOf(flights: Flights, axis: Axis): Float64Array {
  const reach = new Float64Array(flights.count);
  let farthest = 0;
  for (let flight = 0; flight < flights.count; flight++) {
    farthest = Math.max(farthest, endPlace(flights, flight, axis));
    reach[flight] = farthest;
  }
  return reach;
}

/** The first flight that can be visible from `place` on. */
export function firstReaching(reach: Float64Array, place: number): number {
  let low = 0;
  let high = reach.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((reach[middle] ?? 0) < place) low = middle + 1;
    else high = middle;
  }
  return low;
}
