import { type Lab, standing } from '@netsplit/course';
import type { Context } from '../../command.ts';
import { count } from '../../terminal/count.ts';
import { passedOnOtherCode } from '../../workspace/changed-code.ts';
import { binOption, isProgram } from '../../workspace/code-under-test.ts';
import { lastSource } from '../../workspace/last-program.ts';
import { solvedToday } from '../../workspace/solved-today.ts';

/** Names each lab whose code or tests have changed since its tests passed, and returns the solved ones among them. */
export async function sayChangedLabs(
  labs: readonly Lab[],
  { desk, terminal }: Context,
): Promise<readonly Lab[]> {
  const { dim, yellow } = terminal.colours;
  const changed: Lab[] = [];
  for (const lab of labs) {
    const progress = desk.progressOf(lab).read();
    const isSolved = isAllSolved(lab, { desk });
    // The lines of an unfinished lab tell of earlier tests themselves.
    const { outdated = [] } = solvedToday(lab, progress) ?? {};
    const isOutdated = isSolved && outdated.length > 0;
    // The hash of code includes the given code, so an update of the lab changes it too.
    const tests = isOutdated
      ? []
      : (await passedOnOtherCode(lab, progress)).filter((id) => !outdated.includes(id));
    if (!isOutdated && tests.length === 0) continue;
    if (isSolved) changed.push(lab);
    const which = isSolved ? 'its tests' : count(tests.length, 'test');
    const words = `${isOutdated ? 'The lab' : 'Your code of'} ${lab.manifest.title} has changed since ${which} passed: ${testCommand(lab, { desk })}`;
    // In an unfinished lab, code changes all the time.
    terminal.say(isSolved ? yellow(words) : dim(words));
  }
  return changed;
}

/** The command that tests the code which the student works on. */
export function testCommand(lab: Lab, { desk }: Pick<Context, 'desk'>): string {
  const source = lastSource(lab, desk);
  const command = `npx netsplit test ${desk.wordFor(lab)}`;
  if (source === undefined) return `${command} --bin <command>`;
  return isProgram(source) ? `${command} ${binOption(source)}` : command;
}

export function isAllSolved(lab: Lab, { desk }: Pick<Context, 'desk'>): boolean {
  return standing(lab, desk.progressOf(lab).read()).every(({ unsolved }) => unsolved.length === 0);
}
