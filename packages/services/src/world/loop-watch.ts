import { getHeapStatistics } from 'node:v8';

/** One event may compute for so long. A right service may hash passwords for a second or two. */
const LIMIT_MS = 5000;

/** One event may take so much memory. V8 ends the whole process when a list reaches 900 MB. */
const LIMIT_MB = 500;

/** Processor time and memory are read once in this much real time. */
const BETWEEN_READINGS_MS = 20;

/** Quick loops look at the clock once in so many turns, and slow ones in each. */
const MOST_TURNS_BETWEEN_LOOKS = 256;

/** After a limit, the loops go on for so long. A loop that begins again meanwhile lies inside the endless one. */
const OBSERVED = { ms: 500, turns: 1_000_000 };

/** A loop of a service reached a limit within one event. */
export class EndlessLoop extends Error {
  override readonly name = 'EndlessLoop';
}

interface Reading {
  /** Of this thread alone. Real time also passes in a debugger, and on a busy machine. */
  readonly processorMs: number;
  readonly heapMb: number;
}

function read(): Reading {
  const { user, system } = process.threadCpuUsage();
  const heapMb = getHeapStatistics().used_heap_size / 1e6;
  return { processorMs: (user + system) / 1000, heapMb };
}

function reachedLimit(first: Reading, now: Reading): string | undefined {
  if (now.heapMb - first.heapMb > LIMIT_MB) return `it took ${LIMIT_MB} MB of memory`;
  const ms = now.processorMs - first.processorMs;
  return ms > LIMIT_MS ? `${LIMIT_MS / 1000} s of processor time` : undefined;
}

/** Measures one event, from the first turn of a loop. */
class Meter {
  first: Reading | undefined;
  last: Reading | undefined;
  #lookedMs = performance.now();
  #readMs = this.#lookedMs;
  #turns = 1;

  /** Takes a reading if one is due. @returns the number of turns until the next look */
  look(): number {
    const nowMs = performance.now();
    const isSlow = nowMs - this.#lookedMs > BETWEEN_READINGS_MS;
    this.#turns = isSlow ? 1 : Math.min(2 * this.#turns, MOST_TURNS_BETWEEN_LOOKS);
    this.#lookedMs = nowMs;
    if (nowMs - this.#readMs > BETWEEN_READINGS_MS) {
      this.#readMs = nowMs;
      this.last = read();
      this.first ??= this.last;
    }
    return this.#turns;
  }
}

/** The time after a limit, in which the watch finds the endless loop among those that turn. */
interface Observation {
  readonly limit: string;
  readonly sinceMs: number;
  turns: number;
  nextLook: number;
}

/** Stops an event that does not end. The loops of a bundle call it, and name themselves by a number. */
class LoopWatch {
  /** Each turn of a loop lowers this number, and calls `look` below 0. */
  left = 0;
  /** The loops that have begun since a limit was reached. Undefined before that. */
  begun: Set<number> | undefined;
  #meter: Meter | undefined;
  #observation: Observation | undefined;
  #error: EndlessLoop | undefined;

  /** @throws {EndlessLoop} also if the service has caught it */
  run(event: () => void): void {
    this.#reset();
    try {
      event();
      this.expectNoStop();
    } catch (thrown) {
      throw this.#error ?? thrown;
    } finally {
      this.#reset();
    }
  }

  /** @throws {EndlessLoop} if a loop of this event has been stopped */
  expectNoStop(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  look(loop: number): void {
    this.expectNoStop();
    const meter = (this.#meter ??= new Meter());
    if (this.#observation !== undefined) return this.#observe(loop, meter, this.#observation);
    this.left = meter.look() - 1;
    const { first, last } = meter;
    const limit = first && last && reachedLimit(first, last);
    if (last === undefined || limit === undefined) return;
    this.left = 0;
    this.begun = new Set();
    this.#observation = { limit, sinceMs: last.processorMs, turns: 0, nextLook: 0 };
  }

  #observe(loop: number, meter: Meter, observation: Observation): void {
    if (++observation.turns >= observation.nextLook) observation.nextLook += meter.look();
    const ms = (meter.last?.processorMs ?? 0) - observation.sinceMs;
    const share = Math.max(ms / OBSERVED.ms, observation.turns / OBSERVED.turns);
    // An endless recursion begins all its loops again, so these are stopped in the end, too.
    if (share < (this.begun?.has(loop) === true ? 4 : 1)) return;
    this.#error = new EndlessLoop(`a loop has not ended after ${observation.limit}`);
    throw this.#error;
  }

  #reset(): void {
    this.left = 0;
    this.begun = this.#meter = this.#observation = this.#error = undefined;
  }
}

/** The global name of the watch. A function that is made again from its text finds it there, too. */
export const LOOP_WATCH = '__netsplitLoops';

// A test runner may load this module again. All bundles use the first watch.
if (!(LOOP_WATCH in globalThis))
  Object.defineProperty(globalThis, LOOP_WATCH, { value: new LoopWatch() });

export const loopWatch = Reflect.get(globalThis, LOOP_WATCH) as LoopWatch;
