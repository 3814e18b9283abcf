import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { ThreadWatch } from '@netsplit/harness';

/** Work in numbered pieces, which are independent and can be done by any thread. */
export interface SharedWork<Result> {
  readonly pieces: number;
  /** Does a piece in this thread. */
  readonly runPiece: (piece: number) => Promise<Result>;
  /** A module that exports `prepare`, and its data: with these, other threads do a piece. */
  readonly task: ThreadTask;
  /**
   * How many pieces may be done at once. With more than 1, other threads do most of them, and this one
   * watches.
   */
  readonly threads: number;
  /** Other threads do the pieces from the first one on, even if `threads` is 1. For several works at once. */
  readonly onlyWatches?: boolean;
}

export interface ThreadTask {
  readonly module: URL;
  /** Plain data: it is copied. */
  readonly data: unknown;
}

/** The module of a {@link ThreadTask} exports this function as `prepare`. */
export type Prepare<Data, Result> = (data: Data) => Promise<(piece: number) => Promise<Result>>;

/** The `workerData` of a thread. */
export interface ThreadStart extends ThreadTask {
  /** The number of the next piece to begin. */
  readonly next: Int32Array;
  readonly pieces: number;
  /** Where the thread shows that it has not hung. Undefined if the thread stops hanging code by itself. */
  readonly signs?: Int32Array;
}

/** Starting a thread takes about as long, so shorter work is done in this thread alone. */
const PATIENCE_MS = 400;
/** So many pieces take longer than that, so the threads start at once. */
const MANY_PIECES = 100;

/**
 * Does all pieces, in this thread and in others. Yields each result as it comes, in any order. A piece that
 * another thread failed to do is done here.
 */
export async function* shareOut<Result>(
  work: SharedWork<Result>,
): AsyncGenerator<readonly [piece: number, result: Result]> {
  const { pieces, runPiece, task, threads, onlyWatches = false } = work;
  const began = performance.now();
  const next = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const isDone = new Set<number>();
  const arrived: (readonly [number, Result])[] = [];
  const hire = (): Crew<Result> =>
    new Crew({ ...task, next, pieces }, threads, (one) => arrived.push(one));
  let crew = onlyWatches || (threads > 1 && pieces >= MANY_PIECES) ? hire() : undefined;
  try {
    // This thread works until another one has begun. From then on it watches the others.
    while (crew?.hasBegun !== true) {
      if (onlyWatches) break;
      const piece = Atomics.add(next, 0, 1);
      if (piece >= pieces) break;
      isDone.add(piece);
      yield [piece, await runPiece(piece)];
      if (
        threads > 1 &&
        performance.now() - began > PATIENCE_MS &&
        Atomics.load(next, 0) < pieces
      ) {
        crew ??= hire();
      }
      // Messages of the threads arrive only while this thread waits.
      await setImmediate();
      yield* takeArrived(arrived, isDone);
    }
    if (crew !== undefined) {
      // The caller may be slow with a result. Meanwhile more arrive, and the thread that sent them may have
      // ended.
      while ((crew.isBusy && isDone.size < pieces) || arrived.length > 0) {
        if (arrived.length === 0) await crew.change();
        yield* takeArrived(arrived, isDone);
      }
    }
    for (let piece = 0; piece < pieces; piece++) {
      if (!isDone.has(piece)) yield [piece, await runPiece(piece)];
    }
  } finally {
    await crew?.dismiss();
  }
}

function* takeArrived<Result>(
  arrived: (readonly [number, Result])[],
  isDone: Set<number>,
): Generator<readonly [number, Result]> {
  for (const one of arrived.splice(0)) {
    isDone.add(one[0]);
    yield one;
  }
}

/** A cluster's objects live until its run ends. In a larger young generation, few of them are copied before. */
export const YOUNG_HEAP = { maxYoungGenerationSizeMb: 192 };

const CHECK_EVERY_MS = 250;
const ENTRY = new URL('thread.mjs', import.meta.url);

/** The other threads. */
class Crew<Result> {
  readonly #start: ThreadStart;
  readonly #onResult: (result: readonly [number, Result]) => void;
  readonly #threads = new Map<Worker, ThreadWatch | undefined>();
  readonly #watching: NodeJS.Timeout;
  #hasBegun = false;
  #wake: () => void = () => {};

  constructor(
    start: ThreadStart,
    count: number,
    onResult: (result: readonly [number, Result]) => void,
  ) {
    this.#start = start;
    this.#onResult = onResult;
    for (let one = 0; one < count; one++) this.#add(new ThreadWatch());
    this.#watching = setInterval(() => this.#endTheHung(), CHECK_EVERY_MS);
  }

  /** Whether a thread has begun to work, and one is still running. */
  get hasBegun(): boolean {
    return this.#hasBegun && this.isBusy;
  }

  get isBusy(): boolean {
    return this.#threads.size > 0;
  }

  /** Waits for a result, or for the end of a thread. */
  change(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  async dismiss(): Promise<void> {
    clearInterval(this.#watching);
    await Promise.all([...this.#threads.keys()].map((thread) => thread.terminate()));
  }

  #add(watch?: ThreadWatch): void {
    const { module, ...start } = this.#start;
    const workerData = { ...start, module: module.href, signs: watch?.signs };
    const thread = new Worker(ENTRY, { workerData, resourceLimits: YOUNG_HEAP });
    this.#threads.set(thread, watch);
    thread.on('message', (message: 'begun' | readonly [number, Result]) => {
      this.#hasBegun = true;
      if (message !== 'begun') this.#onResult(message);
      this.#wake();
    });
    // The pieces of a lost thread are done again in this thread, which reports the error as usual.
    thread.on('error', () => {});
    thread.once('exit', () => {
      this.#threads.delete(thread);
      this.#wake();
    });
  }

  /**
   * Ends threads that hang, and starts others. Code that hung once may hang in every piece, so the new
   * threads stop it by themselves.
   */
  #endTheHung(): void {
    for (const [thread, watch] of this.#threads) {
      if (watch?.isHung() !== true) continue;
      this.#threads.set(thread, undefined);
      this.#add();
      void thread.terminate();
    }
  }
}
