import { CallLog } from '../subject/call-log.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { RunOptions } from '../testing/test-run.ts';
import type { EventLines } from './line-log.ts';
import { loadProbed, type ProbedCode } from './probed-code.ts';

/** The test and the code of {@link linesInCalls}. */
export interface CallLinesOptions extends ProbedCode {
  readonly test: LabTest;
  /** The seed of the run, and the case of a property. */
  readonly run: Pick<RunOptions, 'seed' | 'case'>;
  /** The numbers of the calls, from 1. */
  readonly calls: readonly number[];
  /** The same code, loaded. It runs the test's clusters, if there are any. */
  readonly subject: Subject;
}

/**
 * Runs a test of a lab's functions again, and returns the statements that the code's own files ran in some of its calls.
 *
 * @throws {SubjectError}
 */
export async function linesInCalls(options: CallLinesOptions): Promise<readonly EventLines[]> {
  const { test, run, calls, subject } = options;
  const { probed, log } = await loadProbed(options, calls);
  const followed: Subject = {
    ...subject,
    functions: (callLog = new CallLog()) => {
      log.present = () => callLog.count;
      return probed.functions(callLog);
    },
  };
  try {
    await test.run(followed, { ...run, runs: 1 });
  } catch (thrown) {
    if (!(thrown instanceof LabFailure)) throw thrown;
  }
  return log.events;
}
