import { EventEmitter } from 'node:events';
import { StringDecoder } from 'node:string_decoder';
import { chunkSize } from './chunk-size.ts';
import { codedError } from './coded-error.ts';
import { jobs } from './jobs.ts';
import { NotSimulated, SimulatedPromise } from './promise.ts';
import { iteratorOf } from './steps.ts';
import { type Awaiting, runAwaiting } from './syntax/awaiting.ts';

interface Writable {
  write(chunk: unknown): unknown;
  end(): unknown;
}

/** The reading side of a socket or of an HTTP message. As in Node.js, data waits until somebody reads it. */
export abstract class Readable extends EventEmitter {
  destroyed = false;
  errored: Error | null = null;
  readableEnded = false;
  /** Null until the first reader or pause. */
  readableFlowing: boolean | null = null;
  #unread: Buffer[] = [];
  #hasAll = false;
  #awaitsRead = false;
  #decoder: StringDecoder | undefined;
  /** Target of a pipe → the function that ends the pipe. */
  readonly #pipes = new Map<Writable, () => void>();
  /** Each continues a call of `next` that waits for data. */
  readonly #readers: (() => void)[] = [];

  abstract destroy(error?: Error): this;

  /** Called after the event `end`. */
  protected abstract afterEnd(): void;

  get readable(): boolean {
    return !this.destroyed && !this.readableEnded;
  }

  get closed(): boolean {
    return this.destroyed;
  }

  override on(name: string, listener: (...args: never[]) => void): this {
    if (name === 'readable')
      throw new NotSimulated('the event readable', 'listen for data, or use for await');
    super.on(name, listener as (...args: unknown[]) => void);
    if (name === 'data' && this.readableFlowing !== false) this.resume();
    return this;
  }

  override addListener(name: string, listener: (...args: never[]) => void): this {
    return this.on(name, listener);
  }

  setEncoding(encoding: BufferEncoding): this {
    this.#decoder = new StringDecoder(encoding);
    return this;
  }

  isPaused(): boolean {
    return this.readableFlowing === false;
  }

  pause(): this {
    this.readableFlowing = false;
    return this;
  }

  resume(): this {
    this.readableFlowing = true;
    jobs.addTick(() => this.flow());
    return this;
  }

  pipe<Target extends Writable>(target: Target, { end = true } = {}): Target {
    const write = (chunk: unknown) => target.write(chunk);
    const finish = () => target.end();
    this.#pipes.set(target, () => this.off('data', write).off('end', finish));
    this.on('data', write).resume();
    if (end && this.readableEnded) jobs.addTick(finish);
    else if (end) this.once('end', finish);
    return target;
  }

  /** Without a target, it ends all pipes. */
  unpipe(target?: Writable): this {
    for (const [piped, stop] of this.#pipes) {
      if (target !== undefined && piped !== target) continue;
      stop();
      this.#pipes.delete(piped);
      if (this.#pipes.size === 0) this.pause();
    }
    return this;
  }

  [Symbol.asyncIterator]() {
    type Step = IteratorResult<unknown, undefined>;
    // The loop throws the error instead.
    this.pause().on('error', () => {});
    const leave = (): Step => {
      this.afterLoop();
      return { done: true, value: undefined };
    };
    const step = (): Step | PromiseLike<Step> => {
      const value = this.#take();
      if (value !== undefined) return { done: false, value };
      this.#endIfRead();
      if (this.readableEnded) return leave();
      if (this.destroyed)
        throw this.errored ?? codedError('ERR_STREAM_PREMATURE_CLOSE', 'Premature close');
      return new SimulatedPromise<void>((resolve) => this.#readers.push(resolve)).then(step);
    };
    return iteratorOf({
      next: () => SimulatedPromise.try(step),
      return: () => SimulatedPromise.try(leave),
    });
  }

  toArray(): SimulatedPromise<unknown[]> {
    return new SimulatedPromise((resolve, reject) => runAwaiting(this.#collect(), resolve, reject));
  }

  *#collect(): Awaiting<unknown[]> {
    const iterator = this[Symbol.asyncIterator]();
    const chunks: unknown[] = [];
    for (;;) {
      const { done, value } = (yield iterator.next()) as IteratorResult<unknown, undefined>;
      if (done === true) return chunks;
      chunks.push(value);
    }
  }

  /** Called when a `for await` is over. */
  protected afterLoop(): void {
    this.destroy();
  }

  /** Adds bytes, or the end with null. `flow` passes them on. */
  protected push(bytes: Buffer | null): void {
    if (bytes === null) this.#hasAll = true;
    else if (bytes.length > 0) this.#unread.push(bytes);
  }

  /** @param isRest whether it passes on the rest of a cut chunk */
  protected flow(isRest = false): void {
    this.#wakeReaders();
    try {
      while (this.readableFlowing === true && !this.#awaitsRead && this.#take() !== undefined) {
        if (isRest || this.#unread.length > 0) this.#awaitRead();
      }
    } catch (error) {
      // A listener on process may take the error, and the stream then goes on.
      this.#awaitRead();
      throw error;
    }
    this.#endIfRead();
  }

  protected markDestroyed(error?: Error): void {
    this.destroyed = true;
    this.errored = error ?? null;
    this.#unread = [];
    this.#wakeReaders();
  }

  protected reopen(): void {
    this.destroyed = this.readableEnded = this.#hasAll = false;
    this.errored = null;
  }

  #wakeReaders(): void {
    for (const wake of this.#readers.splice(0)) wake();
  }

  #endIfRead(): void {
    if (!this.#hasAll || this.#awaitsRead || this.#unread.length > 0 || !this.readable) return;
    this.readableEnded = true;
    this.emit('end');
    this.afterEnd();
  }

  /** The rest of a cut chunk, and the end after it, each come with a read of their own. Callbacks of promises run in between. */
  #awaitRead(): void {
    this.#awaitsRead = true;
    jobs.addTurn(() => {
      this.#awaitsRead = false;
      this.flow(true);
    });
  }

  /** Emits and returns the next chunk, if there is one. As in TCP, a chunk need not end where a write did. */
  #take(): Buffer | string | undefined {
    const all = this.#unread.length > 1 ? Buffer.concat(this.#unread) : this.#unread[0];
    if (all === undefined) return undefined;
    const bytes = all.subarray(0, chunkSize.bytes);
    this.#unread = all.length > bytes.length ? [all.subarray(bytes.length)] : [];
    if (this.#unread.length > 0) jobs.allowForChunks(1);
    const chunk = this.#decoder?.write(bytes) ?? bytes;
    if (chunk.length === 0) return this.#take();
    this.emit('data', chunk);
    return chunk;
  }
}
