import type { Trace, TraceEffect, TraceEvent } from '../trace.ts';
import { groupOf } from '../wording.ts';
import { utf8Length } from '../../value/utf8-length.ts';
import type { EventRange } from './window.ts';

/** The counts of one kind of message. Lists have one entry per message. */
export interface MessageTally {
  sent: number;
  copies: number;
  bytes: number;
  underWay: number;
  readonly lost: string[];
  readonly dropped: string[];
  readonly latenciesMs: number[];
}

/** The counts of one kind of operation. Lists have one entry per operation. */
export interface OperationTally {
  readonly latenciesMs: number[];
  /** The number of messages sent because of each operation. */
  readonly messages: number[];
}

export interface Measured {
  /** By kind, in the order of the first message. */
  readonly messages: ReadonlyMap<string, MessageTally>;
  readonly operations: ReadonlyMap<string, OperationTally>;
  readonly refused: number;
}

type Send = Extract<TraceEffect, { readonly do: 'send' }>;
type Request = Extract<TraceEvent, { readonly kind: 'request' }>;

/** A message under way. */
interface Flight {
  readonly tally: MessageTally;
  readonly sinceUs: number;
}

interface Operation {
  readonly tally: OperationTally;
  /** The operation's index in `tally.messages`. */
  readonly at: number;
  readonly sinceUs: number;
  isAnswered: boolean;
}

/** Counts messages and operations that begin in a range, and follows them to the end of the trace. */
export function measure(trace: Trace, range: EventRange): Measured {
  const measuring = new Measuring(trace, range);
  for (let at = range.first; at < trace.events.length; at++) measuring.take(at);
  return measuring;
}

/** All latencies of several tallies, in ascending order. */
export function latenciesFrom(
  tallies: readonly { readonly latenciesMs: readonly number[] }[],
): Float64Array {
  return Float64Array.from(tallies.flatMap(({ latenciesMs }) => latenciesMs)).sort();
}

class Measuring implements Measured {
  readonly messages = new Map<string, MessageTally>();
  readonly operations = new Map<string, OperationTally>();
  refused = 0;
  readonly #trace: Trace;
  readonly #range: EventRange;
  /** Operations of clients, by id. Retries belong to the same operation. */
  readonly #byOperation = new Map<string, Operation>();
  /** Operations by request. */
  readonly #open = new Map<string, Operation>();
  /** The operation that caused each event, by position from the start of the range. */
  readonly #origins: (Operation | undefined)[] = [];
  /** The copies that a scheduler made, by the number of the arrival that left them under way. */
  readonly #repeated = new Map<number, Flight>();
  /** Cached sizes: all messages of a broadcast share one body. */
  readonly #bytes = new WeakMap<object, number>();

  constructor(trace: Trace, range: EventRange) {
    this.#trace = trace;
    this.#range = range;
  }

  take(at: number): void {
    const event = this.#trace.events[at];
    if (event === undefined) return;
    const isWithin = at < this.#range.end;
    const cause = this.#trace.positionOf(event.cause[0]);
    const isKnown = cause >= this.#range.first && cause < at;
    let origin = isKnown ? this.#origins[cause - this.#range.first] : undefined;
    if (event.kind === 'request') {
      origin = this.#retry(event) ?? (isWithin ? this.#invoke(event) : undefined);
    }
    this.#origins.push(origin);
    if (event.kind === 'message' || event.kind === 'drop') this.#end(event, cause);
    for (const effect of event.effects) {
      if (effect.do === 'respond') this.#answer(effect.id, event);
      if (effect.do !== 'send') continue;
      if (isWithin) this.#send(effect);
      if (origin !== undefined) {
        const { messages } = origin.tally;
        messages[origin.at] = (messages[origin.at] ?? 0) + 1;
      }
    }
  }

  /** Adds a request to the operation that it retries. Undefined if it retries none of the range. */
  #retry({ id, operation }: Request): Operation | undefined {
    const known = operation === undefined ? undefined : this.#byOperation.get(operation);
    if (known !== undefined) this.#open.set(id, known);
    return known;
  }

  #invoke(event: Request): Operation {
    const kind = groupOf(event.request);
    const tally = this.operations.get(kind) ?? { latenciesMs: [], messages: [] };
    this.operations.set(kind, tally);
    const at = tally.messages.push(0) - 1;
    const operation = { tally, at, sinceUs: event.arrived ?? event.t, isAnswered: false };
    this.#open.set(event.id, operation);
    if (event.operation !== undefined) this.#byOperation.set(event.operation, operation);
    return operation;
  }

  #answer(id: string, event: TraceEvent): void {
    const operation = this.#open.get(id);
    if (operation === undefined || operation.isAnswered) return;
    operation.isAnswered = true;
    operation.tally.latenciesMs.push((event.t - operation.sinceUs) / 1000);
  }

  #send(send: Send): void {
    const tally = this.#tallyOf(send);
    tally.sent += 1;
    tally.bytes += this.#bytesOf(send.message);
    if (send.lost === true) tally.lost.push(send.why ?? 'chance');
    else if (send.i !== undefined) tally.underWay += 1;
    if (send.copy !== undefined) {
      tally.copies += 1;
      tally.underWay += 1;
    }
  }

  /** A message arrived or was dropped. Its index identifies the send. */
  #end(event: Extract<TraceEvent, { readonly kind: 'message' | 'drop' }>, cause: number): void {
    if (event.kind === 'drop' && event.request !== undefined) {
      if (this.#origins.length <= this.#range.end - this.#range.first) this.refused += 1;
      return;
    }
    const [sentBy, index] = event.cause;
    const flight =
      (index === 0 ? this.#repeated.get(sentBy) : undefined) ?? this.#flightOf(cause, index);
    if (flight === undefined) return;
    const { tally, sinceUs } = flight;
    if (event.again === true) {
      tally.copies += 1;
      this.#repeated.set(event.n, flight);
    } else tally.underWay -= 1;
    if (event.kind === 'drop') tally.dropped.push(event.why);
    else tally.latenciesMs.push(((event.arrived ?? event.t) - sinceUs) / 1000);
  }

  /** A message that the event at position `at` sent. Undefined outside the range. */
  #flightOf(at: number, index: number): Flight | undefined {
    if (at < this.#range.first || at >= this.#range.end) return undefined;
    const sender = this.#trace.events[at];
    const send = sender?.effects.find(
      (effect): effect is Send =>
        effect.do === 'send' && (effect.i === index || effect.copy === index),
    );
    return sender && send && { tally: this.#tallyOf(send), sinceUs: sender.t };
  }

  #tallyOf({ message }: Send): MessageTally {
    const kind = groupOf(message);
    const known = this.messages.get(kind);
    if (known !== undefined) return known;
    const tally: MessageTally = {
      sent: 0,
      copies: 0,
      bytes: 0,
      underWay: 0,
      lost: [],
      dropped: [],
      latenciesMs: [],
    };
    this.messages.set(kind, tally);
    return tally;
  }

  #bytesOf(message: unknown): number {
    if (message === undefined) return 0;
    if (typeof message !== 'object' || message === null) return utf8Length(JSON.stringify(message));
    const known = this.#bytes.get(message);
    if (known !== undefined) return known;
    const bytes = utf8Length(JSON.stringify(message));
    this.#bytes.set(message, bytes);
    return bytes;
  }
}
