import { isHang, type Violation } from '../contract/violation.ts';
import type { Subject } from '../subject/subject.ts';
import type { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import type { RunOptions } from '../testing/test-run.ts';
import { type RecordedFailure, recordFailure } from './record.ts';

/** The result of running a failed test again. */
export interface SecondRun {
  readonly recorded: RecordedFailure | undefined;
  /** The failure's violation. If a loop never ended, its place is that loop. */
  readonly violation: Violation;
}

/** Runs a failed test again to record it. If a handler did not return, the same run finds the endless loop. */
export async function runAgain(
  test: LabTest,
  subject: Subject,
  failure: LabFailure,
  options: Pick<RunOptions, 'seed' | 'maxEvents' | 'states' | 'case'>,
): Promise<SecondRun> {
  const { violation } = failure;
  const count = isHang(violation) ? await subject.countLoops?.() : undefined;
  if (count === undefined) {
    return { recorded: await recordFailure(test, subject, failure, options), violation };
  }
  const { cluster, functions, search } = count.counting;
  const counting = { ...subject, cluster, functions, search };
  const recorded = await recordFailure(test, counting, failure, options);
  if (recorded === undefined) {
    // A search or a function has failed, so no cluster ran for a record.
    const { seed, states } = options;
    const runs = failure.input?.run ?? 1;
    await test.run(counting, { seed, states, runs, shrink: false }).catch(() => undefined);
  }
  return { recorded, violation: { ...violation, ...count.endlessLoop() } };
}

/** Says that the recorded run did not fail as the first one did. Undefined if it did. */
export function notRepeated(
  { repeated, violation }: RecordedFailure,
  first: Violation,
): string | undefined {
  if (repeated || (isHang(first) && isHang(violation))) return undefined;
  const said = 'The failure did not reproduce with the same seed';
  // A recorded run is slower, and checks the fields after each event. So deterministic code may end in these ways, too.
  const isStopped =
    violation?.kind === 'code' ||
    (violation?.kind === 'runaway' && violation.limit === 'wall time');
  if (isStopped)
    return `${said}. The events below are of a second run, which ended like this: ${violation.sentence}`;
  const why = isHang(first)
    ? 'the handler returned in time, so it may only be slow'
    : 'the code depends on something outside the simulation';
  return `${said}: ${why}. The events below are of a second run`;
}
