import { expect, test } from 'vitest';
import { submissionBudgetMs, withTimeForCases } from '../../src/grade/effort.ts';
import { JAIL_LIMITS } from '../../src/jail/limits.ts';

test.each([
  { seeds: 1, runs: 10, minutes: 15, testSeconds: 60 },
  { seeds: 3, runs: 100, minutes: 15, testSeconds: 60 },
  { seeds: 6, runs: 1000, minutes: 300, testSeconds: 600 },
])('$seeds seeds of $runs cases get $minutes minutes', ({ seeds, runs, minutes, testSeconds }) => {
  expect(submissionBudgetMs(seeds, runs)).toBe(minutes * 60_000);
  expect(withTimeForCases(JAIL_LIMITS, runs).testCpuMs).toBe(testSeconds * 1000);
});
