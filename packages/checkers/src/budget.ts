/** How much a check may cost before it answers `unknown`. Steps and time are unlimited by default. */
export interface Budget {
  /** Attempts to place an operation next in the order. */
  readonly maxSteps?: number;
  /** Milliseconds of real time. The answer may then differ between machines. */
  readonly maxMs?: number;
  /** Approximate size of the tables in bytes. Default: 1 GiB. */
  readonly maxBytes?: number;
}

/** The bound that was reached. */
export type Bound = 'steps' | 'ms' | 'bytes';

/** The work that a check did. */
export interface Effort {
  readonly steps: number;
  /** How many configurations (a state and the set of operations done) were visited. */
  readonly configurations: number;
  /** Approximate size of the tables at the end. */
  readonly bytes: number;
}

export const DEFAULT_MAX_BYTES = 1 << 30;

/** Keeps a search within its budget. */
export class Allowance {
  readonly #maxSteps: number;
  readonly #maxBytes: number;
  readonly #until: number;

  constructor({ maxSteps, maxMs, maxBytes }: Budget) {
    this.#maxSteps = maxSteps ?? Infinity;
    this.#maxBytes = maxBytes ?? DEFAULT_MAX_BYTES;
    this.#until = maxMs === undefined ? Infinity : performance.now() + maxMs;
  }

  /** Returns how many of `wanted` steps the budget allows after `taken` steps. */
  steps(wanted: number, taken: number): number {
    return Math.min(wanted, this.#maxSteps - taken);
  }

  /** The bound that has been reached, if any. */
  reached(steps: number, bytes: number): Bound | undefined {
    if (steps >= this.#maxSteps) return 'steps';
    if (bytes > this.#maxBytes) return 'bytes';
    if (this.#until !== Infinity && performance.now() >= this.#until) return 'ms';
    return undefined;
  }
}
