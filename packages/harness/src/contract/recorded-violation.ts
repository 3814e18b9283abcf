import type { Reading } from './reading.ts';
import { ruleOf, type Violation } from './violation.ts';

/** A violation as recorded in a trace. */
export interface RecordedViolation {
  readonly n: number;
  readonly rule: string;
  readonly message: string;
  readonly reading?: Reading;
  /** No rule was violated: the run reached the limit of its events or its time. */
  readonly isLimit?: true;
  /** The run did not reach a goal in time. `rule` is the goal, and `n` the event to look at first. */
  readonly isStall?: true;
  /** `rule` is only the title of the test: the failed check names no rule. */
  readonly isTitle?: true;
}

/** Converts a violation for a trace. Undefined if no event shows the violation. */
export function recordable(
  violation: Violation,
  of: { readonly title: string; readonly violates?: string; readonly reading?: Reading },
): RecordedViolation | undefined {
  if (violation.event === undefined) return undefined;
  const rule = ruleOf(violation, of) ?? of.title;
  return {
    n: violation.event,
    rule,
    message: violation.sentence,
    // A property of a user's own program has no reading.
    ...(of.reading?.work && { reading: of.reading }),
    ...(violation.kind === 'runaway' && { isLimit: true }),
    ...(violation.kind === 'stalled' && { isStall: true }),
    ...(namesNoRule(violation, of.violates) && { isTitle: true }),
  };
}

/** Whether a trace has only the test's title in place of a broken rule. */
export function namesNoRule({ kind }: Violation, violates: string | undefined): boolean {
  return kind === 'code' || (kind === 'expectation' && violates === undefined);
}
