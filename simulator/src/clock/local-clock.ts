const MILLION = 1_000_000;

/**
 * A node's own clock. It may be ahead or behind, run fast or slow, or stand still. Times are whole
 * microseconds; "true" times are the cluster's.
 *
 * Between two changes it is linear: `local = anchor + elapsed · (1 + driftPpm / 10^6)`.
 */
export class LocalClock {
  #trueUs: number;
  #localUs: number;
  #driftPpm: number;
  #isFrozen: boolean;
  /** The first offset and all jumps, added up. */
  #setByUs: number;

  constructor(offsetUs: number, driftPpm: number) {
    this.#trueUs = 0;
    this.#localUs = offsetUs;
    this.#driftPpm = driftPpm;
    this.#isFrozen = false;
    this.#setByUs = offsetUs;
  }

  /** The local time at `trueUs`, which must not lie before the clock's last change. */
  at(trueUs: number): number {
    if (this.#isFrozen) return this.#localUs;
    const elapsed = trueUs - this.#trueUs;
    return this.#localUs + elapsed + Math.floor((elapsed * this.#driftPpm) / MILLION);
  }

  /** Like {@link at}, without the offset and the jumps. */
  monotonicAt(trueUs: number): number {
    return this.at(trueUs) - this.#setByUs;
  }

  /** The first true time at which the clock shows `localUs` or more. Infinity while it is frozen. */
  trueTimeOf(localUs: number): number {
    if (localUs <= this.#localUs) return this.#trueUs;
    if (this.#isFrozen) return Infinity;
    const elapsed = ((localUs - this.#localUs) * MILLION) / (MILLION + this.#driftPpm);
    // Virtual time ends here.
    if (this.#trueUs + elapsed > Number.MAX_SAFE_INTEGER) return Infinity;
    let trueUs = this.#trueUs + Math.max(0, Math.floor(elapsed) - 1);
    while (this.at(trueUs) < localUs) trueUs += 1;
    return trueUs;
  }

  /** Sets the drift, or freezes the clock, without a jump in the time that it shows. */
  run(nowUs: number, { driftPpm, isFrozen }: { driftPpm: number; isFrozen: boolean }): void {
    this.#localUs = this.at(nowUs);
    this.#trueUs = nowUs;
    this.#driftPpm = driftPpm;
    this.#isFrozen = isFrozen;
  }

  /** Moves the clock ahead, or back if `byUs` is negative. */
  jump(nowUs: number, byUs: number): void {
    this.#localUs = this.at(nowUs) + byUs;
    this.#setByUs += byUs;
    this.#trueUs = nowUs;
  }

  copy(): LocalClock {
    const copy = new LocalClock(this.#localUs, this.#driftPpm);
    copy.#trueUs = this.#trueUs;
    copy.#isFrozen = this.#isFrozen;
    copy.#setByUs = this.#setByUs;
    return copy;
  }
}
