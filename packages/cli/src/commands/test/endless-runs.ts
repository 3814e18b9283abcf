// Code with an endless loop or a flood of messages fails most tests in the same way, and each of them takes seconds.

import type { TestResult } from '@netsplit/harness';

const MOST_ENDLESS = 3;
/** A run that reaches a low limit, such as that of `--max-events 500`, costs nothing. */
const SLOW_MS = 2000;

/** Whether so many tests have met code that does not end that the others are not worth the wait. */
export function hasEnoughEndless(results: Iterable<TestResult>): boolean {
  return [...results].filter(isEndless).length >= MOST_ENDLESS;
}

function isEndless({ failure, ms }: TestResult): boolean {
  const violation = failure?.violation;
  if (violation?.kind === 'code') return violation.isHang === true;
  return violation?.kind === 'runaway' && ms >= SLOW_MS;
}
