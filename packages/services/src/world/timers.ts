import type { NodeContext } from '@netsplit/simulator';
import { resuming } from './async-context.ts';

type Callback = (...args: unknown[]) => unknown;

/** The object that `setTimeout` returns, with the methods of Node.js. */
export class Timeout {
  readonly name: string;
  readonly #timers: Timers;
  readonly callback: Callback;
  readonly delayMs: number;
  readonly isRepeated: boolean;
  isCleared = false;
  /** Only `hasRef` reads it: a simulated process never ends for lack of work. */
  #hasRef = true;

  constructor(
    timers: Timers,
    name: string,
    callback: Callback,
    delayMs: number,
    isRepeated: boolean,
  ) {
    this.#timers = timers;
    this.name = name;
    this.callback = callback;
    this.delayMs = delayMs;
    this.isRepeated = isRepeated;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  refresh(): this {
    if (!this.isCleared) this.#timers.start(this);
    return this;
  }

  close(): this {
    this.#timers.clear(this);
    return this;
  }

  [Symbol.toPrimitive](): number {
    return Number(this.name.split(' ')[1]);
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

/** The timers of one service, on its node's clock. */
export class Timers {
  readonly #context: NodeContext;
  readonly #pending = new Map<string, Timeout>();
  #count = 0;
  #fetchCount = 0;

  constructor(context: NodeContext) {
    this.#context = context;
  }

  /** @param kind the beginning of the timer's name in traces: `timeout 3` */
  set(
    kind: 'timeout' | 'interval' | 'immediate' | 'resend',
    callback: Callback,
    delayMs: unknown,
    args: readonly unknown[] = [],
  ): Timeout {
    if (typeof callback !== 'function') {
      throw new TypeError(`The "callback" argument must be of type function. Received ${callback}`);
    }
    // Like Node.js, it waits for at least a millisecond, also if the delay is no number.
    const wanted = Number(delayMs);
    const ms = kind === 'immediate' ? 0 : wanted >= 1 && wanted <= 2 ** 31 - 1 ? wanted : 1;
    const run = resuming(() => callback.apply(timeout, [...args]));
    const timeout: Timeout = new Timeout(
      this,
      `${kind} ${++this.#count}`,
      run,
      ms,
      kind === 'interval',
    );
    this.start(timeout);
    return timeout;
  }

  /** Sets a time-out of `fetch` itself. Its name has a count of its own, and gives no number that the service could clear. */
  setForFetch(callback: () => void, delayMs: number): Timeout {
    const name = `fetch time-out ${++this.#fetchCount}`;
    const timeout = new Timeout(this, name, resuming(callback), delayMs, false);
    this.start(timeout);
    return timeout;
  }

  start(timeout: Timeout): void {
    this.#pending.set(timeout.name, timeout);
    this.#context.setTimer(timeout.name, timeout.delayMs);
  }

  /** @param which the result of `set`, or its number */
  clear(which: unknown): void {
    const number = typeof which === 'number' || typeof which === 'string' ? Number(which) : NaN;
    const timeout =
      which instanceof Timeout
        ? which
        : [...this.#pending.values()].find((one) => one[Symbol.toPrimitive]() === number);
    if (timeout === undefined) return;
    timeout.isCleared = true;
    if (this.#pending.delete(timeout.name)) this.#context.cancelTimer(timeout.name);
  }

  fire(name: string): void {
    const timeout = this.#pending.get(name);
    if (timeout === undefined) return;
    this.#pending.delete(name);
    if (timeout.isRepeated) this.start(timeout);
    timeout.callback();
  }
}
