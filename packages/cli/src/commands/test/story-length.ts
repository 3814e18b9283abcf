// Measures how easy a failure is to read.

import type { TestResult } from '@netsplit/harness';

/** A run of this many events can be stepped through in a few minutes. */
export const READABLE = 50;
/** A property or a search that fails after more events than this has not found a small case. */
export const UNSHRUNK = 2000;

/** Whether a failure has a story that a person wrote, or is one small call of a function. */
export function isScripted({ kind, failure }: TestResult): boolean {
  return kind === 'example' || failure?.input !== undefined;
}

/** False if the test itself threw, or never got to its subject. */
export function showsWrongResult({ failure }: TestResult): boolean {
  if (failure === undefined) return false;
  const { violation } = failure;
  if (violation.kind === 'expectation') return violation.isNeverMet !== true;
  return violation.kind !== 'vacuous' && violation.kind !== 'test-error';
}

/** The number of events that lead to the violation. A test of functions has none. */
export function lengthOf(result: TestResult): number {
  if (!showsWrongResult(result)) return Infinity;
  return result.failure?.violation.event ?? (isScripted(result) ? 0 : Infinity);
}
