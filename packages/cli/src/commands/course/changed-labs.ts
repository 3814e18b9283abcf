import { type Lab, standing } from '@netsplit/course';
import type { Context } from '../../command.ts';
import { hasChangedSinceTested } from '../../workspace/changed-code.ts';

/** Warns of each solved lab whose code has changed since its tests passed, and returns those labs. */
export async function sayChangedLabs(
  labs: readonly Lab[],
  { desk, terminal }: Context,
): Promise<readonly Lab[]> {
  const changed: Lab[] = [];
  for (const lab of labs.filter((one) => isAllSolved(one, { desk }))) {
    if (!(await hasChangedSinceTested(lab, desk.progressOf(lab).read()))) continue;
    changed.push(lab);
    terminal.say(
      terminal.colours.yellow(
        `Your code of ${lab.manifest.title} has changed since its tests passed: npx netsplit test ${desk.wordFor(lab)}`,
      ),
    );
  }
  return changed;
}

export function isAllSolved(lab: Lab, { desk }: Pick<Context, 'desk'>): boolean {
  return standing(lab, desk.progressOf(lab).read()).every(({ unsolved }) => unsolved.length === 0);
}
