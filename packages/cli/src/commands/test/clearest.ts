import type { TestResult } from '@netsplit/harness';
import { sideFailuresOf } from './side-failures.ts';
import { isScripted, lengthOf, READABLE, showsWrongResult, UNSHRUNK } from './story-length.ts';

/** A failure with the same advice replaces the first one if it has less than this share of its events. */
const MUCH_SHORTER = 1 / 4;

/**
 * Returns the failure to print in full.
 *
 * Later tests build on earlier ones, and many try a special case, such as an empty text. While the ordinary case fails,
 * their advice blames the wrong thing. So a short story alone does not decide: docs/decisions/0021.
 */
export function clearestOf(results: readonly TestResult[]): TestResult | undefined {
  const side = sideFailuresOf(results);
  const failed = results
    .filter(({ status }) => status === 'failed')
    .filter((one, at, all) => !side.has(one) && !refersTo(one, all.slice(0, at)));
  const ofPart = failed.filter(({ part }) => part === failed[0]?.part);
  const shown = ofPart.filter(showsWrongResult);
  const first = shown.find(isScripted) ?? shortest(shown) ?? ofPart[0];
  if (first === undefined || lengthOf(first) <= READABLE) return first;
  const others =
    !isScripted(first) && lengthOf(first) > UNSHRUNK
      ? inBegunParts(failed, results)
      : ofPart.filter(({ failure }) => failure?.advice === first.failure?.advice);
  const isMuchShorter = (other: TestResult): boolean =>
    lengthOf(other) < lengthOf(first) * MUCH_SHORTER;
  return shortest(others.filter(isMuchShorter)) ?? first;
}

/** Whether the advice of a failure sends the reader to one of these tests: "First make B8 pass". */
function refersTo({ failure }: TestResult, tests: readonly TestResult[]): boolean {
  const words = new Set(failure?.advice?.match(/\w+(\.\d+)?/g));
  return tests.some(({ id }) => words.has(id));
}

/** The failures in the first failing part, and in parts with a passing test. The student may not have begun the others. */
function inBegunParts(
  failed: readonly TestResult[],
  results: readonly TestResult[],
): readonly TestResult[] {
  const passed = results.filter(({ status }) => status === 'passed');
  const begun = new Set([failed[0], ...passed].map((result) => result?.part));
  return failed.filter(({ part }) => begun.has(part));
}

/** The first of the failures with the fewest events. */
function shortest(results: readonly TestResult[]): TestResult | undefined {
  const fewest = Math.min(...results.map(lengthOf));
  return results.find((result) => lengthOf(result) === fewest);
}
