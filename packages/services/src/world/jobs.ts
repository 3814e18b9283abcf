import { warnOnce } from '@netsplit/simulator/parts';
import { type AsyncContext, asyncContext, NO_STORES, resuming } from './async-context.ts';
import { loopWatch } from './loop-watch.ts';

/** More callbacks than this in one event mean an endless loop that waits for nothing. */
const MOST_JOBS = 1_000_000;

/** Reading a chunk takes a few callbacks, and the service may wait for more. */
const JOBS_FOR_A_CHUNK = 100;

const ENDLESS = `${MOST_JOBS.toLocaleString('en')} callbacks ran and no time passed: a loop waits for nothing`;

const TOO_LATE =
  'in a service, a callback ran in real time, after its event, and the simulation ignores its result. Look for `.then` on a promise of Node.js itself, such as that of Blob.text()';

/** A rejected promise without a handler. */
interface Rejected {
  readonly reason: unknown;
}

/** Gets the errors that nobody handles. Each method throws if the error ends the process. */
export interface Rescue {
  exception(error: unknown): void;
  rejection(promise: Rejected): void;
}

/**
 * The callbacks of promises and of `process.nextTick`, which run at the end of the present event. One queue serves all
 * services: each event empties it before another service runs.
 */
class Jobs {
  #ticks: (() => void)[] = [];
  #jobs: (() => void)[] = [];
  #turns: (() => void)[] = [];
  #isOpen = false;
  /** The callbacks of the present turn. */
  #count = 0;
  readonly #rejected = new Map<Rejected, AsyncContext>();

  add(job: () => void): void {
    if (this.#isInEvent()) this.#jobs.push(inContext(job));
  }

  /** Runs before all callbacks of promises. */
  addTick(tick: () => void): void {
    if (this.#isInEvent()) this.#ticks.push(inContext(tick));
  }

  /** Runs when no other callback is left, as the next read of a socket does. */
  addTurn(turn: () => void): void {
    if (this.#isInEvent()) this.#turns.push(inContext(turn));
  }

  /** Raises the limit of callbacks in this turn: a loop over the pieces of cut data has an end. */
  allowForChunks(count: number): void {
    this.#count -= count * JOBS_FOR_A_CHUNK;
  }

  rejected(promise: Rejected): void {
    if (this.#isInEvent()) this.#rejected.set(promise, asyncContext.current);
  }

  handled(promise: Rejected): void {
    this.#rejected.delete(promise);
  }

  /**
   * Runs `begin`, and then callbacks until none is left.
   *
   * @throws the error of a callback, or the reason of a rejection without a handler, unless `rescue` takes it
   */
  run(begin: () => void, rescue: Rescue): void {
    this.#isOpen = true;
    try {
      this.#turns = [begin];
      for (const turn of this.#turns) {
        this.#count = 0;
        this.#call(turn, rescue);
        this.#drain(rescue);
        // The loop also visits the promises that a listener rejects.
        for (const [promise, context] of this.#rejected) {
          this.#rejected.delete(promise);
          this.#countCallback();
          asyncContext.current = context;
          rescue.rejection(promise);
          this.#drain(rescue);
        }
      }
    } finally {
      this.#isOpen = false;
      asyncContext.current = NO_STORES;
      this.#ticks = [];
      this.#jobs = [];
      this.#turns = [];
      this.#rejected.clear();
    }
  }

  /**
   * Runs callbacks in the order of Node.js: all ticks, then those of promises until none is left, and again.
   */
  #drain(rescue: Rescue): void {
    const runAll = (take: () => (() => void)[]): void => {
      for (let batch = take(); batch.length > 0; batch = take()) {
        for (const job of batch) this.#call(job, rescue);
      }
    };
    do {
      runAll(() => this.#ticks.splice(0));
      runAll(() => this.#jobs.splice(0));
    } while (this.#ticks.length > 0);
  }

  #call(callback: () => void, rescue: Rescue): void {
    this.#countCallback();
    asyncContext.current = NO_STORES;
    try {
      callback();
    } catch (error) {
      rescue.exception(error);
    }
  }

  #countCallback(): void {
    loopWatch.expectNoStop();
    if (++this.#count > MOST_JOBS) throw new Error(ENDLESS);
  }

  /** Warns outside of an event. An error would have no run to end, and would fail the test that happens to run then. */
  #isInEvent(): boolean {
    if (!this.#isOpen) warnOnce(TOO_LATE);
    return this.#isOpen;
  }
}

/** Each callback begins without stores, so most need no context. */
function inContext(job: () => void): () => void {
  return asyncContext.current === NO_STORES ? job : resuming(job);
}

export const jobs = new Jobs();
