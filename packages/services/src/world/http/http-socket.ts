import { EventEmitter } from 'node:events';
import { jobs } from '../jobs.ts';
import type { Timeout, Timers } from '../timers.ts';

/** The part of a connection that an HTTP message shows. */
export class HttpSocket extends EventEmitter {
  connecting = false;
  destroyed = false;
  readonly remoteAddress: string;
  readonly #timers: Timers;
  readonly #hangUp: (error?: Error) => void;
  #idle: Timeout | undefined;

  constructor(remoteAddress: string, timers: Timers, hangUp: (error?: Error) => void) {
    super();
    this.remoteAddress = remoteAddress;
    this.#timers = timers;
    this.#hangUp = hangUp;
  }

  get readable(): boolean {
    return !this.destroyed;
  }

  get writable(): boolean {
    return !this.destroyed;
  }

  setTimeout(ms: number, listener?: () => void): this {
    if (listener !== undefined) this.once('timeout', listener);
    this.#idle?.close();
    if (ms > 0 && !this.destroyed)
      this.#idle = this.#timers.set('timeout', () => this.emit('timeout'), ms);
    return this;
  }

  /** Starts the time-out again, because data has passed. */
  touch(): void {
    this.#idle?.refresh();
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  end(): this {
    return this.destroy();
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.#hangUp(error);
    this.#idle?.close();
    jobs.addTick(() => this.emit('close'));
    return this;
  }
}
