import { type Lab, type LabTestEntry, nextStep, type Progress } from '@netsplit/course';
import { type Language, LANGUAGE_NAMES } from '@netsplit/languages/language';
import { type Command, Option } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { ExitCode } from '../exit-code.ts';
import { lastProgram, latestResult } from '../workspace/last-program.ts';
import { type Target, targetOf } from '../workspace/target.ts';
import { passedOnOtherCode } from '../workspace/changed-code.ts';
import { solvedToday } from '../workspace/solved-today.ts';
import { testCommand } from './course/changed-labs.ts';
import { UsageError } from '../errors.ts';
import { wrap } from '../terminal/wrap.ts';

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('[lab]', 'the lab; without it, the lab you are in, or the last one')
    .argument(
      '[test]',
      'the test; without it, the first that failed on your latest code, else the next to solve',
    )
    .addOption(
      new Option(
        '--language <name>',
        'use the names of this language’s library (default: that of your last test)',
      ).choices(LANGUAGE_NAMES),
    )
    .addHelpText(
      'after',
      examples(
        ['npx netsplit hint', 'for the test that is next'],
        ['npx netsplit hint first-contact B2', 'for this test; type it again for the next hint'],
      ),
    )
    .action(
      async (lab: string | undefined, test: string | undefined, options: { language?: Language }) =>
        finish(await hint(lab, test, options.language, context)),
    );
}

async function hint(
  first: string | undefined,
  second: string | undefined,
  asked: Language | undefined,
  context: Context,
): Promise<ExitCode> {
  const { desk, terminal } = context;
  const target = targetOf(desk, first, second);
  const { lab } = target;
  const progress = desk.progressOf(lab);
  const before = progress.read();
  const test = target.test ?? (await nextTest(target, context));
  let hints = lab.manifest.hints[test.id] ?? [];
  const language = asked ?? lastProgram(lab, before)?.language;
  if (language !== undefined) {
    const { adviceIn } = await import('@netsplit/languages');
    hints = hints.map((text) => adviceIn(language, text));
  }
  const seen = Math.min(before.labs[lab.name]?.hints[test.id] ?? 0, hints.length);
  const shown = Math.min(seen + 1, hints.length);
  if (shown > seen) progress.showHints(lab.name, test.id, shown);

  const { bold, dim } = terminal.colours;
  terminal.say(
    `${bold(test.id)} ${test.property ?? (await titleOf(lab, test.id))} ${dim(lab.name)}`,
  );
  for (const [index, text] of hints.slice(0, shown).entries()) {
    const line = wrap(`${index + 1}. ${text}`, terminal.columns, '  ');
    terminal.say(index < seen && seen < hints.length ? dim(line) : line);
  }
  terminal.say(dim(after(hints.length, seen, shown)));
  terminal.answer({
    lab: lab.name,
    test: test.id,
    hints: hints.slice(0, shown),
    remaining: hints.length - shown,
  });
  return ExitCode.ok;
}

async function titleOf(lab: Lab, id: string): Promise<string> {
  const { loadTests } = await import('../workspace/lab-code.ts');
  return (await loadTests(lab)).find((test) => test.id === id)?.title ?? '';
}

function after(all: number, seen: number, shown: number): string {
  if (all === 0)
    return 'There is no hint for this test. The failure itself and `npx netsplit view` tell you most.';
  if (shown < all) return `Run this again for a more concrete hint (${all - shown} left).`;
  return seen === all
    ? 'You have seen all hints for this test. Its failure names the commands that show the run.'
    : 'That was the last hint for this test.';
}

async function nextTest({ lab, part }: Target, { desk }: Context): Promise<LabTestEntry> {
  const progress = desk.progressOf(lab).read();
  if (part !== undefined) {
    const own = lab.manifest.tests.filter((test) => test.part === part.id);
    const unsolved = own.find(
      (test) => progress.labs[lab.name]?.tests[test.id]?.status !== 'passed',
    );
    if (unsolved !== undefined) return unsolved;
  } else {
    const step = nextStep([lab], progress);
    if (step !== undefined)
      return failedOnLatestCode(lab, progress, step.tests[0]) ?? step.tests[0];
  }
  const tests = `Every test of ${part === undefined ? lab.name : `part ${part.id}`}`;
  const asked = lab.manifest.tests.filter((test) => part === undefined || test.part === part.id);
  const hasAsked = (ids: readonly string[] = []): boolean =>
    asked.some(({ id }) => ids.includes(id));
  const named = `For a hint all the same, name the test: npx netsplit hint ${lab.name} ${lab.manifest.tests[0]?.id ?? ''}`;
  const { outdated, failedOn = [] } = solvedToday(lab, progress) ?? {};
  const isOutdated = hasAsked(outdated);
  if (!isOutdated && !hasAsked(await passedOnOtherCode(lab, progress))) {
    const shaky = asked.find(({ id }) => failedOn.some(({ test }) => test === id));
    if (shaky !== undefined) return shaky;
    throw new UsageError(`${tests} passes already.`, named);
  }
  throw new UsageError(
    `${tests} has passed, but ${isOutdated ? 'the lab' : 'your code'} has changed since: ${testCommand(lab, { desk })}`,
    named,
  );
}

/** A test that failed only on older code may pass by now. Among the others, `preferred` goes first. */
function failedOnLatestCode(
  lab: Lab,
  progress: Progress,
  preferred: LabTestEntry,
): LabTestEntry | undefined {
  const results = progress.labs[lab.name]?.tests ?? {};
  const latest = latestResult(lab, progress);
  return [preferred, ...lab.manifest.tests].find(
    ({ id }) => results[id]?.status === 'failed' && results[id].codeHash === latest?.codeHash,
  );
}
