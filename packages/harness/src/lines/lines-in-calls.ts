import { isHang } from '../contract/violation.ts';
import { callLines } from '../report/calls-text.ts';
import { CallLog } from '../subject/call-log.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { RunOptions } from '../testing/test-run.ts';
import { abandonedFrom, isExhaustion } from './exhaustion.ts';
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

/** The statements that ran in a call. */
export interface CallLines extends EventLines {
  /** The call and its result, a line each. Empty if it did not return, or if its values are too long to read. */
  readonly told: readonly string[];
  /** The first lines that it printed with `console`. */
  readonly printed: readonly string[];
}

const MOST_PRINTED = 1000;

/**
 * Runs a test of a lab's functions again, and returns the statements that the code's own files ran in some of its calls.
 *
 * @throws {SubjectError}
 */
export async function linesInCalls(options: CallLinesOptions): Promise<readonly CallLines[]> {
  const { test, run, calls, subject } = options;
  const { probed, log } = await loadProbed(options, calls);
  const seen = new Map(calls.map((n) => [n, { told: [] as string[], printed: [] as string[] }]));
  const followed: Subject = {
    ...subject,
    functions: (callLog = new CallLog()) => {
      log.present = () => callLog.count;
      callLog.watch = (entry) => {
        const kept = seen.get(callLog.count);
        if (kept === undefined) return;
        if (!('text' in entry)) kept.told = callLines(entry);
        else if (kept.printed.length < MOST_PRINTED) kept.printed.push(entry.text);
      };
      return probed.functions(callLog);
    },
  };
  const isExhausted = async (code: Subject): Promise<boolean> => {
    try {
      await test.run(code, { ...run, runs: 1 });
      return false;
    } catch (thrown) {
      if (!(thrown instanceof LabFailure)) throw thrown;
      return isHang(thrown.violation) || isExhaustion(thrown.message);
    }
  };
  const isAbandoned = (await isExhausted(followed)) && !(await isExhausted(subject));
  const events = isAbandoned ? abandonedFrom(log.present(), log.events) : log.events;
  return events.map((ran) => ({ ...ran, told: [], printed: [], ...seen.get(ran.n) }));
}
