import { AS_SEARCHED } from '@netsplit/simulator/trace';

/** The id of the test or scenario that a trace's header names as its origin. */
export function runName(origin: unknown): string | undefined {
  if (typeof origin !== 'object' || origin === null) return undefined;
  const { scenario, test } = origin as { readonly scenario?: unknown; readonly test?: unknown };
  const id = scenario ?? test;
  return typeof id === 'string' ? id : undefined;
}

/** The seed that repeats a run, in words. That is the seed of its test, from which a cluster may derive its own. A search has none, and no clock. */
export function seedWords({
  seed,
  origin,
}: {
  readonly seed: string;
  readonly origin?: unknown;
}): string {
  if (seed === AS_SEARCHED) return 'times are made up';
  const test = (origin ?? {}) as { readonly kind?: unknown; readonly seed?: unknown };
  return `seed ${test.kind === 'test' && typeof test.seed === 'number' ? test.seed : seed}`;
}
