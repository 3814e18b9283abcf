import { asyncContext, within } from './async-context.ts';
import type { Timeout } from './timers.ts';

/** A packet between two services: a part of a stream, and an acknowledgement for the other direction. */
export interface Packet {
  /** The name of the stream. The service that opens it chooses it: `n1/3`. */
  readonly stream: string;
  /** Asks to open the stream to this port. */
  readonly port?: number;
  /**
   * The run of the accepting service that the stream belongs to. When that service restarts, the stream is
   * over.
   */
  readonly run?: string;
  /** The number of the first part, from 0. */
  readonly from?: number;
  readonly parts?: readonly unknown[];
  /** How many parts the sender of this packet has received. */
  readonly got?: number;
  /** `refused`: no server listens on the port. `reset`: the stream is over. */
  readonly reset?: 'refused' | 'reset';
}

/** Makes the error of a broken connection, with the code of Node.js. */
export function connectionError(code: string, what: string): Error {
  return Object.assign(new Error(`${what} ${code}`), { code, syscall: what.split(' ')[0] });
}

/** What a connection uses of its service: the network, a timer, and the list of connections. */
export interface Wire {
  send(to: string, packet: Packet): void;
  resendAfter(delayMs: number, resend: () => void): Timeout;
  /** Calls `flush` of the connection at the end of the present event. */
  flushLater(connection: Connection): void;
  /** Removes a connection that is over. @param last the answer to late copies of its messages */
  forget(connection: Connection, last: Packet): void;
}

/** The callbacks of a connection's user. */
export interface ConnectionListener {
  opened?(): void;
  part(part: unknown): void;
  /** All parts of a packet have been passed on. */
  arrived?(): void;
  /** The other side will send no more parts. */
  ended(): void;
  broken(error: Error): void;
}

const FIRST_RESEND_MS = 200;
const LONGEST_RESEND_MS = 1000;
/** After this many resends, half a minute without an answer, a connection breaks. */
const MOST_RESENDS = 30;

/**
 * One end of a stream between two services. As TCP does over a network that loses, repeats and reorders messages, it
 * delivers each part once and in order, or breaks. It is opened before parts are sent, so that a service that restarts
 * meanwhile does not take them twice.
 */
export class Connection {
  readonly stream: string;
  readonly peer: string;
  readonly #wire: Wire;
  /** The port that it leads to; undefined on the side that accepted it. */
  readonly #port: number | undefined;
  #run: string | undefined;
  #listener: ConnectionListener | undefined;
  /** The listener is called in the context in which it was set. */
  #context = asyncContext.current;
  /** Sent parts without an acknowledgement. */
  readonly #out: unknown[] = [];
  /** The number of the first part in `#out`. */
  #first = 0;
  #sent = 0;
  #got = 0;
  readonly #early = new Map<number, unknown>();
  #owesAnswer = true;
  #hasEnded = false;
  #hasOtherEnded = false;
  #isOver = false;
  #timer: Timeout | undefined;
  #resends = 0;

  /** @param end the port to connect to; or, on the accepting side, the run of its service */
  constructor(
    wire: Wire,
    stream: string,
    peer: string,
    end: { readonly port: number } | { readonly run: string },
  ) {
    this.#wire = wire;
    this.stream = stream;
    this.peer = peer;
    if ('run' in end) this.#run = end.run;
    this.#port = 'port' in end ? end.port : undefined;
    wire.flushLater(this);
  }

  listen(listener: ConnectionListener): void {
    this.#listener = listener;
    this.#context = asyncContext.current;
  }

  send(part: unknown): void {
    if (this.#isOver || this.#hasEnded) return;
    this.#out.push(part);
    this.#wire.flushLater(this);
  }

  /** Sends no more parts. Those that were sent before still arrive. */
  end(): void {
    this.send(END);
    this.#hasEnded = true;
  }

  /** Closes both directions at once. */
  destroy(): void {
    if (this.#isOver) return;
    this.#wire.send(this.peer, resetOf(this.stream, 'reset'));
    this.#finish();
  }

  receive(packet: Packet): void {
    asyncContext.current = this.#context;
    const { run, parts = [], from = 0, got = 0, reset, port } = packet;
    // A late answer to an earlier attempt. ECONNREFUSED would promise that nothing has arrived.
    if (reset === 'refused' && this.#run !== undefined) return;
    if (reset !== undefined) {
      const what = reset === 'refused' ? `connect to ${this.peer}:${this.#port}` : 'read';
      return this.breakOff(reset === 'refused' ? 'ECONNREFUSED' : 'ECONNRESET', what);
    }
    const isOpening = this.#run === undefined;
    if (isOpening) {
      this.#run = run;
      this.#resends = 0;
      this.#wire.flushLater(this);
    } else if (run !== undefined && run !== this.#run) return this.breakOff('ECONNRESET', 'read');
    this.#acknowledge(got);
    if (isOpening) this.#listener?.opened?.();
    if (parts.length > 0 || port !== undefined) {
      this.#owesAnswer = true;
      this.#wire.flushLater(this);
    }
    for (const [at, part] of parts.entries()) {
      if (from + at >= this.#got) this.#early.set(from + at, part);
    }
    const gotBefore = this.#got;
    while (this.#early.has(this.#got) && !this.#isOver) {
      const part = this.#early.get(this.#got);
      this.#early.delete(this.#got++);
      if (!isEnd(part)) this.#listener?.part(part);
      else {
        this.#hasOtherEnded = true;
        this.#listener?.ended();
      }
    }
    if (this.#got > gotBefore) this.#listener?.arrived?.();
    this.#endIfDone();
  }

  /**
   * Sends new parts, and the acknowledgement that is due. With `isAgain`, it also repeats parts without an
   * acknowledgement.
   */
  flush(isAgain = false): void {
    if (this.#isOver) return;
    const isOpen = this.#run !== undefined;
    const from = isAgain ? this.#first : Math.max(this.#sent, this.#first);
    const parts = isOpen ? this.#out.slice(from - this.#first) : [];
    if (parts.length === 0 && !this.#owesAnswer && !isAgain) return;
    this.#owesAnswer = false;
    this.#wire.send(this.peer, {
      ...this.#address(),
      ...(parts.length === 0 ? {} : { from, parts }),
    });
    if (isOpen) this.#sent = this.#first + this.#out.length;
    if (parts.length > 0 || !isOpen) this.#awaitAnswer();
    this.#endIfDone();
  }

  #address(): Packet {
    return {
      stream: this.stream,
      ...(this.#run === undefined ? { port: this.#port } : { run: this.#run }),
      ...(this.#got === 0 ? {} : { got: this.#got }),
    };
  }

  #awaitAnswer(): void {
    if (this.#timer !== undefined) return;
    const delayMs = Math.min(LONGEST_RESEND_MS, FIRST_RESEND_MS * 2 ** this.#resends);
    this.#timer = this.#wire.resendAfter(delayMs, () => {
      this.#timer = undefined;
      if (++this.#resends <= MOST_RESENDS) return this.flush(true);
      const what = this.#run === undefined ? `connect to ${this.peer}:${this.#port}` : 'read';
      this.breakOff('ETIMEDOUT', what);
    });
  }

  #acknowledge(got: number): void {
    if (got > this.#first) {
      this.#out.splice(0, got - this.#first);
      this.#first = got;
      this.#resends = 0;
    }
    if (this.#out.length === 0 || this.#sent === 0) this.#stopTimer();
  }

  /** Breaks the connection with an error that has a code of Node.js. */
  breakOff(code: string, what: string): void {
    this.#finish();
    within(this.#context, () => this.#listener?.broken(connectionError(code, what)));
  }

  #endIfDone(): void {
    if (this.#hasEnded && this.#hasOtherEnded && this.#out.length === 0 && !this.#owesAnswer) {
      this.#finish();
    }
  }

  #finish(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#stopTimer();
    const isWhole = this.#hasOtherEnded;
    this.#wire.forget(this, isWhole ? this.#address() : resetOf(this.stream, 'reset'));
  }

  #stopTimer(): void {
    this.#timer?.close();
    this.#timer = undefined;
  }
}

/** A packet that says why there is no such stream. */
export function resetOf(stream: string, reset: 'refused' | 'reset'): Packet {
  return { stream, reset };
}

/** The last part of a stream. */
export const END = { end: true } as const;

export function isEnd(part: unknown): boolean {
  return typeof part === 'object' && part !== null && 'end' in part && part.end === true;
}
