/** The lowest and the highest number that a probe has seen. Both are NaN once it has seen another value. */
export interface SeenRange {
  low: number;
  high: number;
}

/** The range of each probe that has run, by its slot. Plain data, so that it can be sent to another thread. */
export type Observations = (SeenRange | undefined)[];

export function observe(seen: Observations, slot: number, value: unknown): void {
  const number = typeof value === 'number' ? value : NaN;
  const range = (seen[slot] ??= { low: number, high: number });
  range.low = Math.min(range.low, number);
  range.high = Math.max(range.high, number);
}

export function merged(all: readonly Observations[]): Observations {
  const sum: Observations = [];
  for (const seen of all) {
    for (const [slot, range] of seen.entries()) {
      if (range === undefined) continue;
      observe(sum, slot, range.low);
      observe(sum, slot, range.high);
    }
  }
  return sum;
}
