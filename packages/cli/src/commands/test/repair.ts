import type { FoundRepair, RepairSearch, TestResult } from '@netsplit/harness';
import type { Context } from '../../command.ts';
import { count } from '../../terminal/count.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { CodeUnderTest } from '../../workspace/code-under-test.ts';

/** Prints a repair with which the shown test passes, if the harness finds one. */
export async function sayRepair(
  shown: TestResult | undefined,
  { subject, hosting }: CodeUnderTest,
  how: Omit<RepairSearch, 'code' | 'failure'>,
  { terminal }: Pick<Context, 'terminal'>,
): Promise<FoundRepair | undefined> {
  if (shown?.failure === undefined) return undefined;
  const { findRepair } = await import('@netsplit/harness');
  const { failure, failedSeed: seed = how.seed } = shown;
  const found = await findRepair({ ...how, code: hosting, failure, seed });
  if (found === undefined) return undefined;
  const { bold, yellow } = terminal.colours;
  const result = `An experiment: ${found.test} passes if ${found.change}`;
  const advice = subject.reword?.(found.advice) ?? found.advice;
  terminal.say();
  terminal.say(yellow(bold(wrap(result, terminal.columns, ''))));
  terminal.say(wrap(advice, terminal.columns, '  '));
  const doubt = doubtOf(found, failure.violation.advice);
  if (doubt !== undefined) terminal.say(wrap(doubt, terminal.columns, '  '));
  return { ...found, advice };
}

/** @param advice the advice that the test has chosen for this run, if it has */
function doubtOf({ change, stillFailing }: FoundRepair, advice = ''): string | undefined {
  if (stillFailing !== undefined) return unmended(stillFailing);
  // A timer that fires more often may get round a missing message, for example by a new election.
  if (advice === '' || !change.includes(' timer ') || /time|deadline|patience|again/i.test(advice))
    return undefined;
  return 'But the advice of the report names no timer. Follow that first: this change may only hide the mistake.';
}

/** A change that mends the real mistake usually mends all tests of that mistake. */
function unmended([first, ...others]: readonly string[]): string {
  const more =
    others.length === 0 ? '' : `, nor ${count(others.length, 'other example')} of the part`;
  return `But this change does not mend ${first}${more}. If you have written the code for ${first}, begin there: the change may only hide another mistake.`;
}
