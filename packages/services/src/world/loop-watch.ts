/** One event may compute for so long. A right service may hash passwords for a second or two. */
const LIMIT_MS = 5000;

/** After the limit, the loops go on for so long. A loop that begins again meanwhile lies inside the endless one. */
const OBSERVED_MS = 500;

const TURNS_BETWEEN_LOOKS = 200;

/** A loop of a service ran for too long within one event. */
export class EndlessLoop extends Error {
  override readonly name = 'EndlessLoop';

  constructor() {
    super(`a loop has not ended after ${LIMIT_MS / 1000} s of processor time`);
  }
}

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Stops an event that does not end. The loops of a bundle call it, and name themselves by a number. */
class LoopWatch {
  /** Each turn of a loop lowers this number, and calls `look` below 0. */
  left = TURNS_BETWEEN_LOOKS;
  /** The loops that have begun since the limit was reached. Undefined before that. */
  begun: Set<number> | undefined;
  #first: { readonly realMs: number; readonly processorMs: number } | undefined;
  /** The processor time at which the limit was reached. */
  #reachedMs = 0;
  #observedMs = 0;
  #observedTurns = 0;
  #error: EndlessLoop | undefined;

  /** @throws {EndlessLoop} also if the service has caught it */
  run(event: () => void): void {
    try {
      event();
      this.expectNoStop();
    } catch (thrown) {
      throw this.#error ?? thrown;
    } finally {
      this.left = TURNS_BETWEEN_LOOKS;
      this.begun = this.#first = this.#error = undefined;
    }
  }

  /** @throws {EndlessLoop} if a loop of this event has been stopped */
  expectNoStop(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  look(loop: number): void {
    this.expectNoStop();
    if (this.begun === undefined) return this.#lookAtLimit();
    if (this.#observedTurns++ % TURNS_BETWEEN_LOOKS === 0)
      this.#observedMs = processorMs() - this.#reachedMs;
    // An endless recursion begins all its loops again, so these are stopped in the end, too.
    if (this.#observedMs < OBSERVED_MS * (this.begun.has(loop) ? 4 : 1)) return;
    this.#error = new EndlessLoop();
    throw this.#error;
  }

  /** Real time also passes in a debugger, and processor time in other threads. So both have to reach the limit. */
  #lookAtLimit(): void {
    const realMs = performance.now();
    this.#first ??= { realMs, processorMs: processorMs() };
    const isOver =
      realMs - this.#first.realMs > LIMIT_MS && processorMs() - this.#first.processorMs > LIMIT_MS;
    if (!isOver) this.left = TURNS_BETWEEN_LOOKS;
    else {
      this.begun = new Set();
      this.#reachedMs = processorMs();
      this.#observedTurns = 0;
    }
  }
}

/** The global name of the watch. A function that is made again from its text finds it there, too. */
export const LOOP_WATCH = '__netsplitLoops';

// A test runner may load this module again. All bundles use the first watch.
if (!(LOOP_WATCH in globalThis))
  Object.defineProperty(globalThis, LOOP_WATCH, { value: new LoopWatch() });

export const loopWatch = Reflect.get(globalThis, LOOP_WATCH) as LoopWatch;
