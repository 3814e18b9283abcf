import { AS_SEARCHED } from '@netsplit/simulator/trace';

/** The id of the test or scenario that a trace's header names as its origin. */
export function runName(origin: unknown): string | undefined {
  if (typeof origin !== 'object' || origin === null) return undefined;
  const { scenario, test } = origin as { readonly scenario?: unknown; readonly test?: unknown };
  const id = scenario ?? test;
  return typeof id === 'string' ? id : undefined;
}

/** The seed of a run in words. A search has none, and no clock. */
export function seedWords(seed: string): string {
  return seed === AS_SEARCHED ? 'times are made up' : `seed ${seed}`;
}
