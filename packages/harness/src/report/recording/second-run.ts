import { isHang, type Violation } from '../../contract/violation.ts';
import type { Subject } from '../../subject/subject.ts';
import type { LabFailure } from '../../testing/lab-failure.ts';
import type { LabTest } from '../../testing/lab-test.ts';
import type { RunOptions } from '../../testing/test-run.ts';
import { type RecordedFailure, recordFailure, violationIn } from './record.ts';

/** The result of running a failed test again. */
export interface SecondRun {
  readonly recorded: RecordedFailure | undefined;
  /** The failure's violation. If a loop never ended, its place is that loop. */
  readonly violation: Violation;
  /** Says that the second run did not fail as the first one did. */
  readonly lost?: string;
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
    return compared(violation, await recordFailure(test, subject, failure, options));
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
  return compared({ ...violation, ...count.endlessLoop() }, recorded);
}

const DIFFERS = 'The failure did not reproduce with the same seed';

/** The numbers of events in a sentence mean nothing in another run, so a report must not mix two runs that differ. */
function compared(first: Violation, recorded: RecordedFailure | undefined): SecondRun {
  const both = { recorded, violation: first };
  if (recorded === undefined || recorded.repeated) return both;
  const { violation: second, text } = recorded;
  if (isHang(first) && isHang(second)) return both;
  // A recorded run is slower, and checks the fields after each event. So deterministic code may end in these ways, too.
  if (second?.kind === 'code' || isOutOfTime(second)) {
    return {
      ...both,
      lost: `${DIFFERS}. The events below are of a second run, which ended like this: ${second?.sentence}`,
    };
  }
  if (isHang(first) || isOutOfTime(first)) {
    return {
      ...both,
      lost: `${DIFFERS}: the code finished in time, so it may only be slow. The events below are of a second run`,
    };
  }
  const outside = `${DIFFERS}: the code depends on something outside the simulation`;
  return second !== undefined && violationIn(text) !== undefined
    ? {
        recorded,
        violation: second,
        lost: `${outside}. This report is of a second run, which failed in another way`,
      }
    : {
        recorded: undefined,
        violation: first,
        lost: `${outside}. So its events could not be recorded`,
      };
}

function isOutOfTime(violation: Violation | undefined): boolean {
  return violation?.kind === 'runaway' && violation.limit === 'wall time';
}
