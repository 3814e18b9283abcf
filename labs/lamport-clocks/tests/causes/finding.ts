// Adds the result of a further run to the cause of a stall.

import type { Protocol, StallCause } from '@netsplit/harness';

/** The advice of the finding is the narrower one, so it replaces that of the cause. */
export function withFinding<P extends Protocol>(
  cause: StallCause<P> | undefined,
  finding: Omit<StallCause<P>, 'at'> | undefined,
): StallCause<P> | undefined {
  if (cause === undefined || finding === undefined) return cause;
  return { ...cause, ...finding, sentence: `${cause.sentence}. ${finding.sentence}` };
}
