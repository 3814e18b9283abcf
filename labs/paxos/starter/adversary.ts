import type { UnderWay } from '../given.ts';

/** Part F, step 1: which message arrives next? None may wait for ever, and no value may be chosen. */
export function nextToArrive(underWay: readonly UnderWay[]): number | null {
  return 0;
}
