import { howFar } from '../testing/how-far.ts';
import type { RunReport } from '../testing/test-run.ts';

/** Says whether a search that has passed is a proof. */
export function howComplete(explored: NonNullable<RunReport['explored']>): string {
  return explored.complete
    ? `all runs, ${explored.states} states`
    : `no proof: ${howFar(explored)}`;
}
