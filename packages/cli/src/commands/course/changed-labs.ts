import { type Lab, standing } from '@netsplit/course';
import type { Context } from '../../command.ts';
import { hasChangedSinceTested } from '../../workspace/changed-code.ts';
import { binOption } from '../../workspace/code-under-test.ts';
import { lastProgram, sourceOf } from '../../workspace/last-program.ts';
import { solvedToday } from '../../workspace/solved-today.ts';

/** Warns of each solved lab whose code or tests have changed since its tests passed, and returns those labs. */
export async function sayChangedLabs(
  labs: readonly Lab[],
  { desk, terminal }: Context,
): Promise<readonly Lab[]> {
  const changed: Lab[] = [];
  for (const lab of labs.filter((one) => isAllSolved(one, { desk }))) {
    const progress = desk.progressOf(lab).read();
    const outdated = solvedToday(lab, progress)?.outdated;
    if (outdated === undefined && !(await hasChangedSinceTested(lab, progress))) continue;
    const program = lastProgram(lab, progress);
    const bin = program === undefined ? '' : ` ${binOption(sourceOf(program, desk.cwd))}`;
    changed.push(lab);
    terminal.say(
      terminal.colours.yellow(
        `${outdated === undefined ? 'Your code of' : 'The lab'} ${lab.manifest.title} has changed since its tests passed: npx netsplit test ${desk.wordFor(lab)}${bin}`,
      ),
    );
  }
  return changed;
}

export function isAllSolved(lab: Lab, { desk }: Pick<Context, 'desk'>): boolean {
  return standing(lab, desk.progressOf(lab).read()).every(({ unsolved }) => unsolved.length === 0);
}
