import type { WebSocket } from 'ws';
import type { Limits } from '../limits.ts';
import { type Order, type Report, reportsSchema } from '../protocol.ts';

interface ConnectionEvents {
  /** Throws if the report cannot be true. The node is then dropped. */
  report(report: Report): void;
  /** Called once. `offence` is the reason if the node was dropped. */
  ended(offence?: string): void;
}

/** The proxy's end of a node's WebSocket. It drops a node that floods, stalls or sends an invalid frame. */
export class Connection {
  readonly #socket: WebSocket;
  readonly #limits: Limits;
  readonly #events: ConnectionEvents;
  readonly #heartbeat: NodeJS.Timeout;
  readonly #orders: string[] = [];
  #orderBytes = 0;
  #silentBeats = 0;
  #isCalled = false;
  #work = 0;
  #hasEnded = false;

  constructor(socket: WebSocket, limits: Limits, events: ConnectionEvents) {
    this.#socket = socket;
    this.#limits = limits;
    this.#events = events;
    this.#heartbeat = setInterval(() => this.#beat(), limits.heartbeatMs);
    socket.on('message', (data) => this.#receive(String(data)));
    socket.on('ping', () => this.#count(1));
    socket.on('pong', (payload) => {
      if (String(payload) === ROLL_CALL) this.#isCalled = false;
      this.#count(1);
    });
    socket.on('close', () => this.end());
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      const isTooLong = code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH';
      this.end(isTooLong ? `it sent a frame of more than ${limits.frameBytes} bytes` : INVALID);
    });
  }

  /** Orders of one turn of the event loop share a frame, so that the node handles them with one sync. */
  send(order: Order): void {
    const text = JSON.stringify(order);
    if (this.#orders.push(text) === 1) setImmediate(() => this.#flush());
    this.#orderBytes += Buffer.byteLength(text) + 1;
    if (this.#orderBytes > this.#limits.frameBytes / 2) this.#flush();
  }

  /** Asks for a sign of life. The node is in doubt until it answers. */
  callRoll(): void {
    if (this.#hasEnded) return;
    this.#isCalled = true;
    this.#socket.ping(ROLL_CALL);
  }

  /** Whether the node has not answered a roll call, or a ping for a whole heartbeat, and is not silent for so long that it seems to hang. */
  get isInDoubt(): boolean {
    const { suspectBeats } = this.#limits;
    const isSilent = this.#isCalled || this.#silentBeats > 1;
    return !this.#hasEnded && isSilent && this.#silentBeats <= suspectBeats;
  }

  /** Drops the node if it seems to hang. A kill would hide that. */
  endIfSilent(): void {
    if (this.#silentBeats > this.#limits.suspectBeats) this.end(this.#silence());
  }

  end(offence?: string): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    clearInterval(this.#heartbeat);
    this.#events.ended(offence);
    this.#socket.terminate();
  }

  #flush(): void {
    const orders = this.#orders.splice(0);
    this.#orderBytes = 0;
    if (orders.length > 0 && !this.#hasEnded) this.#socket.send(`[${orders.join()}]`);
  }

  #beat(): void {
    this.#work = 0;
    if (++this.#silentBeats <= this.#limits.silentBeats) this.#socket.ping();
    else this.end(this.#silence());
  }

  #silence(): string {
    const seconds = ((this.#silentBeats - 1) * this.#limits.heartbeatMs) / 1000;
    return `it was silent for ${seconds} s (a stopped process, or a handler that never returns)`;
  }

  #count(work: number): void {
    const { workPerBeat, heartbeatMs } = this.#limits;
    this.#silentBeats = 0;
    this.#work += work;
    if (this.#work <= workPerBeat) return;
    this.end(`it had more than ${workPerBeat} events and messages in ${heartbeatMs / 1000} s`);
  }

  #receive(frame: string): void {
    this.#count(1);
    let reports: Report[];
    try {
      reports = reportsSchema.parse(JSON.parse(frame));
    } catch {
      return this.end(INVALID);
    }
    for (const report of reports) {
      const effects = report.kind === 'step' ? report.effects : [];
      this.#count(1 + effects.filter((effect) => effect.do === 'send').length);
      if (this.#hasEnded) return;
      try {
        this.#events.report(report);
      } catch (error) {
        this.end((error as Error).message);
      }
    }
  }
}

const INVALID = 'it sent an invalid frame';
/** A pong repeats the payload of its ping. */
const ROLL_CALL = 'roll call';
