import fc from 'fast-check';
import type { RunOptions } from '../testing/test-run.ts';
import { Shrinking } from './shrinking.ts';

/** If no case met a need by chance, more cases are drawn: up to this many times as many as usual. */
const MOST_ROUNDS = 8;

/**
 * However few cases were asked for, a need gets at least this many. Right code meets some needs in only one case of fifty. It then
 * misses them with fewer than one seed in a million.
 */
const ENOUGH_CASES = 800;

/** A property, as far as drawing its cases goes. */
interface Drawing<Case> {
  readonly cases: fc.Arbitrary<Case>;
  /** Throws if the case fails. */
  readonly run: (drawn: Case) => Promise<void>;
  /** Multiplies the limits of shrinking. Default 1. */
  readonly effort?: number;
  /** Whether a need is left that no case has met. */
  readonly isUnmet: () => boolean;
  /** The events of all runs so far. */
  readonly events: () => number;
  /** Called with each drawn case that has passed. */
  readonly onPassed?: (drawn: Case) => void;
}

/** The result of {@link checkDrawn}. */
export interface Drawn<Case> {
  readonly details: fc.RunDetails<[Case]>;
  /** The number of cases that were drawn and run. */
  readonly runs: number;
  /** The failing case before it was shrunk. */
  readonly first: Case | undefined;
  /** The first case that passed, in a list because a case may be `undefined`. */
  readonly passed: readonly [Case] | undefined;
}

/** Runs drawn cases until one fails, and shrinks that one. Draws more than usual for as long as a need is unmet. */
export async function checkDrawn<Case>(
  { cases, run, effort, isUnmet, events, onPassed }: Drawing<Case>,
  options: RunOptions,
): Promise<Drawn<Case>> {
  const shrinking = new Shrinking<Case>(effort);
  let runs = 0;
  let passed: readonly [Case] | undefined;
  const check = (skipped: number, most: number): Promise<fc.RunDetails<[Case]>> => {
    let drawn = 0;
    const property = fc.asyncProperty(cases, async (one) => {
      if (!shrinking.hasBegun && (drawn++ < skipped || (skipped > 0 && !isUnmet()))) return;
      if (!shrinking.isWorthRunning(events())) return;
      if (!shrinking.hasBegun) runs += 1;
      try {
        await run(one);
      } catch (failure) {
        if (shrinking.accepts(failure, one, events())) throw failure;
      }
      if (shrinking.hasBegun) return;
      passed ??= [one];
      onPassed?.(one);
      options.onProgress?.({ runs, of: Math.max(runs, options.runs) });
    });
    const endOnFailure = options.shrink === false;
    return fc.check(property, { seed: options.seed, numRuns: most, endOnFailure });
  };
  let details = await check(0, options.runs);
  // A run of a single case serves to look at that case, so its needs do not matter.
  if (options.runs === 1 || options.checksNeeds === false)
    return { details, runs, first: shrinking.first, passed };
  // fast-check draws up to its limit, also after a need is met. So the lower limit comes first.
  for (const most of [options.runs * MOST_ROUNDS, ENOUGH_CASES]) {
    if (!details.failed && isUnmet() && runs < most) details = await check(runs, most);
  }
  return { details, runs, first: shrinking.first, passed };
}
