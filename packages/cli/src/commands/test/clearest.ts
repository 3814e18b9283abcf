import type { TestResult } from '@netsplit/harness';

/** A run of this many events can be stepped through in a few minutes. */
const READABLE = 50;
/** Shorter stories are equally clear. Of those, the first test is the simplest: a lab begins with what the rest builds on. */
const SHORT = 10;

/**
 * Returns the failure to print in full: the first of those after the fewest events. Failures of an earlier part
 * come first, because later parts build on it, unless they are too long to read and a later part, already begun,
 * has a shorter one.
 */
export function clearestOf(results: readonly TestResult[]): TestResult | undefined {
  const failed = results
    .filter(({ status }) => status === 'failed')
    .filter(
      (one, at, all) => !refersTo(one, all.slice(0, at)) && !stallsLike(one, all.slice(0, at)),
    );
  const [first] = failed;
  const begun = new Set(
    results.filter(({ status }) => status === 'passed').map(({ part }) => part),
  );
  const candidates = failed.filter(({ part }) => part === first?.part || begun.has(part));
  const parts = [...new Set(candidates.map(({ part }) => part))];
  const clearest = parts.flatMap((part) => shortest(candidates.filter((one) => one.part === part)));
  return clearest.find((result) => lengthOf(result) <= READABLE) ?? shortest(clearest)[0];
}

/** Whether the advice of a failure sends the reader to one of these tests: "First make B8 pass". */
function refersTo({ failure }: TestResult, tests: readonly TestResult[]): boolean {
  const words = new Set(failure?.advice?.match(/\w+(\.\d+)?/g));
  return tests.some(({ id }) => words.has(id));
}

/** Whether a long run stalls with the same sentence as one of these tests. Its length counts retries, and says nothing about its story. */
function stallsLike(result: TestResult, tests: readonly TestResult[]): boolean {
  const violation = result.failure?.violation;
  if (violation?.kind !== 'stalled' || lengthOf(result) <= READABLE) return false;
  return tests.some(
    ({ part, failure }) =>
      part === result.part && failure?.violation.sentence === violation.sentence,
  );
}

/** Returns a list with the shortest failure, or an empty one. */
function shortest(results: readonly TestResult[]): readonly TestResult[] {
  const length = (result: TestResult): number => Math.max(SHORT, lengthOf(result));
  return results
    .toSorted((one, other) =>
      length(one) > length(other) ? 1 : length(one) < length(other) ? -1 : 0,
    )
    .slice(0, 1);
}

/** The number of events that lead to the violation. */
function lengthOf({ failure }: TestResult): number {
  if (failure === undefined) return Infinity;
  const { violation, input } = failure;
  if (input !== undefined) return 0;
  switch (violation.kind) {
    // These did not find a wrong run.
    case 'vacuous':
    case 'test-error':
      return Infinity;
    case 'expectation':
      return violation.isNeverMet === true ? Infinity : (violation.event ?? Infinity);
    default:
      return violation.event ?? Infinity;
  }
}
