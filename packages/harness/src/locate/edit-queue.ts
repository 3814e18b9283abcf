import { cpuMs } from '../subject/pauses.ts';
import type { Candidate } from './candidates.ts';

/** Second tries may take this long, and half the time of the first tries. */
const HEAD_START_MS = 3000;

/**
 * The order in which edits are tried. A first try is short, because most slow runs flood the network. But a test may also run much
 * longer once it passes, so an edit that was too slow gets a second try.
 */
export class EditQueue {
  readonly #fresh: Candidate[];
  readonly #slow: Candidate[] = [];

  constructor(candidates: readonly Candidate[]) {
    this.#fresh = [...candidates];
  }

  *[Symbol.iterator](): Generator<Candidate> {
    let creditMs = HEAD_START_MS;
    for (;;) {
      const slow = creditMs > 0 || this.#fresh.length === 0 ? this.#slow.shift() : undefined;
      const next = slow ?? this.#fresh.shift();
      if (next === undefined) return;
      const beganMs = cpuMs();
      yield next;
      creditMs += (cpuMs() - beganMs) * (slow === undefined ? 0.5 : -1);
    }
  }

  tryAgain(candidate: Candidate): void {
    this.#slow.push(candidate);
  }

  /** Drops all untried edits but so many. */
  endAfter(edits: number): void {
    this.#fresh.splice(edits);
  }
}
