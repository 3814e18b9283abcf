import type {
  FoundRepair,
  RepairSearch,
  Subject,
  SubjectOfLab,
  TestResult,
} from '@netsplit/harness';
import type { Context } from '../../command.ts';
import { wrap } from '../../terminal/wrap.ts';

/** Prints a repair with which the shown test passes, if the harness finds one. It cannot repair a program in another language. */
export async function sayRepair(
  shown: TestResult | undefined,
  subject: Subject | SubjectOfLab,
  how: Omit<RepairSearch, 'code' | 'failure'>,
  { terminal }: Pick<Context, 'terminal'>,
): Promise<FoundRepair | undefined> {
  if (shown?.failure === undefined || !('code' in subject)) return undefined;
  const { findRepair } = await import('@netsplit/harness');
  const { failure, failedSeed: seed = how.seed } = shown;
  const found = await findRepair({ ...how, code: subject.code, failure, seed });
  if (found === undefined) return undefined;
  const { bold, yellow } = terminal.colours;
  const result = `An experiment: ${found.test} passes if ${found.change}`;
  terminal.say();
  terminal.say(yellow(bold(wrap(result, terminal.columns, ''))));
  terminal.say(wrap(found.advice, terminal.columns, '  '));
  return found;
}
