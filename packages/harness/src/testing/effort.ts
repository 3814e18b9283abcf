import type { Violation } from '../contract/violation.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from './lab-failure.ts';
import type { LabTest } from './lab-test.ts';
import { runShared } from './run-shared.ts';
import { DEFAULT_SEED } from './run-tests.ts';
import { DEFAULT_RUNS } from './test-run.ts';
import { testError } from './test-execution.ts';

/** An exhaustive test explores about this many states in the time that a property takes for one case. */
const STATES_PER_CASE = 200;

/**
 * Runs a test for its verdict, with the default seed and `runs` cases. With fewer cases than the default, it does the beginning of the
 * usual work, also in an exhaustive test. So code that fails it then fails it with the default, too.
 */
export async function runWithEffort(
  test: LabTest,
  subject: Subject,
  runs: number,
): Promise<{ readonly fingerprint: string; readonly violation?: Violation }> {
  const isBrief = runs < DEFAULT_RUNS;
  const limit = isBrief && { maxStates: runs * STATES_PER_CASE, checksNeeds: false };
  try {
    const how = { seed: DEFAULT_SEED, runs, shrink: false, ...limit };
    return { fingerprint: (await runShared(test, subject, how)).fingerprint };
  } catch (thrown) {
    return thrown instanceof LabFailure
      ? { fingerprint: thrown.ran.fingerprint, violation: thrown.violation }
      : { fingerprint: '', violation: testError(thrown) };
  }
}
