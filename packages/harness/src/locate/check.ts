import { HandlerTimeout, type Hosting } from '../contract/hosting.ts';
import { isHang } from '../contract/violation.ts';
import { cpuMs } from '../subject/pauses.ts';
import { subjectFor } from '../subject/subject-for.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { runShared } from '../testing/run-shared.ts';
import type { RunOptions } from '../testing/test-run.ts';

/** A test, and the way to run it. */
export interface Check {
  readonly test: LabTest;
  readonly options: RunOptions;
}

export interface Outcome {
  readonly status: 'passed' | 'failed' | 'too slow';
  /** Of a run that has passed. */
  readonly fingerprint?: string;
  /** The number of clusters that the test has begun. */
  readonly clusters: number;
}

/** Runs a check for at most so much processor time. Many edits flood the network, and a test's own limits take seconds to reach. */
export async function outcomeOf(
  { test, options }: Check,
  code: Hosting,
  limitMs: number,
): Promise<Outcome> {
  const untilMs = cpuMs() + limitMs;
  const guard = <Result>(run: () => Result): Result => {
    if (cpuMs() > untilMs) throw new HandlerTimeout('took too long');
    return code.guard(run);
  };
  try {
    const subject = subjectFor({ ...code, guard });
    const { explored, fingerprint, clusters } = await runShared(test, subject, {
      ...options,
      shrink: false,
    });
    return {
      status: explored?.neverMet === undefined ? 'passed' : 'failed',
      fingerprint,
      clusters,
    };
  } catch (thrown) {
    const hangs = thrown instanceof LabFailure && isHang(thrown.violation);
    const clusters = thrown instanceof LabFailure ? thrown.ran.clusters : 0;
    return { clusters, status: hangs || cpuMs() > untilMs ? 'too slow' : 'failed' };
  }
}
