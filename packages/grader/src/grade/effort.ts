// The limits of processor time suit three seeds of a hundred cases. They grow with a round that asks for more, or right code would fail.

import type { JailLimits } from '../jail/limits.ts';

export const USUAL_RUNS = 100;
const USUAL_SEEDS = 3;
const USUAL_BUDGET_MS = 15 * 60_000;

const growth = (asked: number, usual: number): number => Math.max(1, asked / usual);

/** The processor time for all tests of one submission. */
export function submissionBudgetMs(seeds: number, runs: number): number {
  return USUAL_BUDGET_MS * growth(seeds, USUAL_SEEDS) * growth(runs, USUAL_RUNS);
}

export function withTimeForCases(limits: JailLimits, runs = USUAL_RUNS): JailLimits {
  return { ...limits, testCpuMs: limits.testCpuMs * growth(runs, USUAL_RUNS) };
}
