import type { Subject } from '../../subject/subject.ts';
import type { LabTest } from '../../testing/lab-test.ts';
import { violationIn, withFindings } from './record.ts';
import { replay } from './replay.ts';

/** States that only grow may take minutes to record. */
const MOST_WALL_MS = 15_000;

/**
 * Runs the failure of a trace again, and returns the same trace with the states of its nodes. Undefined if the run differs now, or takes too long.
 *
 * @throws {NotReplayable} if the trace names none of these tests
 */
export async function withAddedStates(
  trace: string,
  subject: Subject,
  tests: readonly LabTest[],
): Promise<string | undefined> {
  const limited: Subject = {
    ...subject,
    cluster: (spec, place) => subject.cluster({ wallMs: MOST_WALL_MS, ...spec }, place),
  };
  const again = await replay(trace, limited, { tests, withState: true });
  if (again.kind !== 'same' || again.violation === undefined) return undefined;
  // The result replaces the recording, so it must not have another fingerprint.
  if (again.changedOrigin !== undefined) return undefined;
  return withFindings(again.text, violationIn(trace)?.violation ?? {});
}
