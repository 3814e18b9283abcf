import type { Subject } from '../subject/subject.ts';
import type { LabTest } from './lab-test.ts';
import type { RunOptions, RunReport } from './test-run.ts';

/**
 * Runs a test as `test.run` does, but faster: its nodes share one evaluation of the code. The test may run twice, so give it no recorder.
 *
 * @throws {LabFailure} if the code under test fails the test
 */
export function runShared(
  test: LabTest,
  subject: Subject,
  options: RunOptions,
): Promise<RunReport> {
  const run = (): Promise<RunReport> => test.run(subject, options);
  return subject.sharing?.(run) ?? run();
}
