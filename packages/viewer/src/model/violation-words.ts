import type { TraceViolation } from '@netsplit/simulator/trace';

/**
 * Says what ended a run, and where. `where` comes first: `violated at #41: one leader a term`. A run that stopped at its limit
 * violated nothing, and no single event violates the goal of a stalled run. A test may fail for a reason that its title does not name.
 */
export function violationWords({ rule, n, isLimit, isStall, isTitle }: TraceViolation): {
  readonly rule: string;
  readonly where: string;
} {
  if (isLimit === true) return { rule: 'Stopped at its limit', where: `at #${n}` };
  if (isTitle === true) return { rule, where: `failed at #${n}` };
  return { rule, where: isStall === true ? `did not happen (see #${n})` : `violated at #${n}` };
}
