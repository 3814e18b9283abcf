import type { Lab } from '@netsplit/course';
import type { RefusedHabits } from '@netsplit/harness';
import { ExitCode } from '../../exit-code.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';
import { loadTests } from '../../workspace/lab-code.ts';
import { choiceOf, withTests } from '../test/choice.ts';

interface HabitResult {
  readonly lab: string;
  readonly tests: number;
  readonly refused: readonly RefusedHabits[];
}

/** Prints the tests of each lab that fail its reference when that has harmless habits. */
export async function verifyHabits(
  labs: readonly Lab[],
  only: string | undefined,
  effort: { readonly seed: number; readonly runs: number },
  terminal: Terminal,
): Promise<ExitCode> {
  const { loadSubject, tryHabits } = await import('@netsplit/harness');
  const results: HabitResult[] = [];
  for (const lab of labs) {
    const choice = choiceOf(only === undefined ? [{ lab }] : withTests([{ lab }], only), {});
    const tests = (await loadTests(lab)).filter((test) => choice.has(test));
    const { code } = await loadSubject({ labDir: lab.dir, source: 'solution' });
    const refused: RefusedHabits[] = [];
    for (const test of tests) {
      terminal.status(`${lab.name}: ${test.id}`);
      const found = await tryHabits(code, test, effort);
      if (found !== undefined) refused.push(found);
    }
    terminal.clearStatus();
    const result = { lab: lab.name, tests: tests.length, refused };
    results.push(result);
    say(result, terminal);
  }
  terminal.answer({ labs: results });
  return results.every(({ refused }) => refused.length === 0) ? ExitCode.ok : ExitCode.failures;
}

function say({ lab, tests, refused }: HabitResult, terminal: Terminal): void {
  const { bold, green, red } = terminal.colours;
  const mark = refused.length === 0 ? green('✓') : red('✗');
  terminal.say(bold(lab));
  terminal.say(
    `  ${mark} with other habits, the reference passes ${tests - refused.length} of ${tests} tests`,
  );
  for (const { test, habits, sentence } of refused) {
    const code =
      habits.length === 0 ? 'the unchanged reference' : `code that ${habits.join(', and ')}`;
    terminal.say(wrap(`${test} fails ${code}: ${sentence}`, terminal.columns, '      '));
  }
  if (refused.some(({ habits }) => habits.length > 0))
    terminal.say('  Let these tests accept such code, or state their rule in the handout.');
}
