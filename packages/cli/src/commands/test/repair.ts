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
  if (found.stillFailing !== undefined)
    terminal.say(wrap(doubtOf(found.stillFailing), terminal.columns, '  '));
  return { ...found, advice };
}

/** A change that mends the real mistake usually mends all tests of that mistake. */
function doubtOf([first, ...others]: readonly string[]): string {
  const more =
    others.length === 0 ? '' : `, nor ${count(others.length, 'other example')} of the part`;
  return `But this change does not mend ${first}${more}. If you have written the code for ${first}, begin there: the change may only hide another mistake.`;
}
