/** The lowest and the highest number that a probe has seen. */
export interface SeenRange {
  low: number;
  high: number;
}

/** The range of each probe that has run, by its slot. Plain data, so that it can be sent to another thread. */
export type Observations = (SeenRange | undefined)[];

export function observe(seen: Observations, slot: number, value: unknown): void {
  if (typeof value !== 'number' || Number.isNaN(value)) return;
  const range = (seen[slot] ??= { low: value, high: value });
  range.low = Math.min(range.low, value);
  range.high = Math.max(range.high, value);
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
