import type { RunReport } from './test-run.ts';

/** Says how far an unfinished search of one's own cluster came. */
export function howFar({ states, steps, dived }: NonNullable<RunReport['explored']>): string {
  const limit = `a limit ended the search at ${states} states`;
  if (steps === undefined || dived === undefined) return limit;
  return `${limit}, after all runs of up to ${steps} steps; dives into longer runs tried ${dived} states`;
}
