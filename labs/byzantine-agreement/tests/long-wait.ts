// Tests in which a node waits for a long time. Its timers run, so a rule that counts ticks or retries shows, too.

import { explainedTest, type LabTest } from '@netsplit/harness';

/** This outlasts a limit of one minute. */
export const WAIT_MS = 65_000;
export const WAIT = `${WAIT_MS / 1000} s`;

/** The scenes begin their wait before this time. */
const SET_UP_MS = 2000;

/** Replaces the advice of a rule that breaks during or after the wait, because that advice does not mention time. */
export function withWaitAdvice(test: LabTest, advice: string): LabTest {
  return explainedTest(test, (_cluster, { kind, atMs = 0 }) =>
    kind === 'invariant' && atMs > SET_UP_MS
      ? {
          sentence: `The run had lasted ${Math.round(atMs / 1000)} s by then`,
          advice: `If the earlier tests pass, look for a timer, an age or a count of tries that changes this rule. ${advice}`,
        }
      : undefined,
  );
}
