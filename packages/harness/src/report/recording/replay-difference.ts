// A replay may differ because its test has changed, and not the code.

import { AS_SEARCHED, headline, type Trace, type TraceDifference } from '@netsplit/simulator';
import type { Violation } from '../../contract/violation.ts';
import { isSame } from '../words/values.ts';

/** The fields of an event that are settled before its handler runs. */
const INPUT = /^(?:kind|node|id|client|request|record|fault|phase)\b/;
const SETUP = [
  ['nodes', 'other nodes'],
  ['network', 'another network'],
  ['faults', 'other faults'],
  ['seed', 'another seed'],
] as const;

interface Runs {
  readonly recorded: Trace;
  readonly now: Trace;
}

/** Whether the test or scenario may have caused a difference in this field, and the recording can do without it. */
export function mayOriginDiffer(field: string, runs: Runs): boolean {
  // Only its search knows the clocks and random numbers of such a run.
  if (runs.recorded.header.seed === AS_SEARCHED) return false;
  return !/^(?:effects|error)\b/.test(field) || otherSetup(runs) !== undefined;
}

function otherSetup({ recorded, now }: Runs): string | undefined {
  return SETUP.find(([part]) => !isSame(recorded.header[part], now.header[part]))?.[1];
}

/**
 * The first difference of a replay in words, with the part that the test has in it.
 *
 * @param ending.isMissing the recorded event was not pending in the new run
 * @param ending.violation the failure of the new run
 */
export function differenceWords(
  { event: n, field, sentence }: TraceDifference,
  { recorded, now }: Runs,
  {
    isMissing,
    violation,
  }: { readonly isMissing: boolean; readonly violation: Violation | undefined },
): string {
  const event = recorded.eventAt(n);
  const said = [
    isMissing && event !== undefined
      ? `event #${n} of the recording (${headline(event, recorded)}) cannot happen in the run now`
      : sentence,
  ];
  if (violation !== undefined && now.eventAt(n) === undefined) {
    said.push(`It fails before that: ${violation.sentence}`);
  }
  // A search chooses its requests and faults by what the code does.
  if (recorded.header.seed === AS_SEARCHED) return said.join('. ');
  const other = otherSetup({ recorded, now });
  const { kind } = Object(recorded.header.origin) as { readonly kind?: unknown };
  const maker = kind === 'scenario' ? 'scenario' : 'test';
  if (other !== undefined) said.push(`The ${maker} gives the run ${other} now`);
  else if (event?.cause[0] === 0 && (isMissing || INPUT.test(field))) {
    said.push(
      `The ${maker} decides this event, so the ${maker} may have changed since the recording`,
    );
  }
  return said.join('. ');
}
