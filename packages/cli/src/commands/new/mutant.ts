import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { LabTest } from '@netsplit/harness';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import { InputError, UsageError } from '../../errors.ts';
import { ExitCode } from '../../exit-code.ts';
import { loadTests } from '../../workspace/lab-code.ts';
import { lacksReference, noReference } from '../../runs/recorded-scenario.ts';
import { textIfThere } from '../../workspace/text-if-there.ts';
import type { Texts } from './difference.ts';
import { Workshop } from './workshop.ts';

/** The arguments of `new mutant`. */
export interface NewMutant {
  readonly lab: string;
  readonly name: string;
  /** The mistake in one sentence. A mutant that exists keeps its sentence without this. */
  readonly mistake?: string;
}

/**
 * Makes a mutant in two steps: the first call copies the solution for its author to make the mistake in; the second one saves
 * the difference, and runs the tests to find out which catch it.
 */
export async function newMutant(asked: NewMutant, context: Context): Promise<ExitCode> {
  const { desk } = context;
  const { name } = asked;
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name)) {
    throw new UsageError(
      `"${name}" cannot be the name of a mutant.`,
      'Name the mistake in lower case with hyphens: replies-before-counting.',
    );
  }
  const lab = desk.lab(asked.lab);
  if (lacksReference(lab)) throw noReference(lab);
  const workshop = new Workshop(lab);
  return workshop.isOpen
    ? save(lab, workshop, asked, context)
    : begin(lab, workshop, asked, context);
}

async function begin(
  lab: Lab,
  workshop: Workshop,
  asked: NewMutant,
  { desk, terminal }: Context,
): Promise<ExitCode> {
  const { applyMutant, listMutants, readMutant } = await import('@netsplit/harness');
  const isThere = (await listMutants(lab.dir)).includes(asked.name);
  workshop.open(
    asked.name,
    isThere ? await applyMutant(lab.dir, await readMutant(lab.dir, asked.name)) : undefined,
  );
  const folder = desk.shown(workshop.dir);
  const { cyan, green } = terminal.colours;
  terminal.say(
    green(
      isThere
        ? `${folder} is the solution with the mistake of ${asked.name}.`
        : `${folder} is a copy of the solution.`,
    ),
  );
  const sentence = isThere ? '' : " --mistake 'one sentence that says what is wrong'";
  terminal.say(isThere ? 'Change it there, then type:' : 'Make the mistake there, then type:');
  terminal.say(
    `  ${cyan(`npx netsplit new mutant ${shellWord(asked.lab)} ${asked.name}${sentence}`)}`,
  );
  terminal.answer({ lab: lab.name, mutant: asked.name, edit: workshop.dir });
  return ExitCode.ok;
}

async function save(
  lab: Lab,
  workshop: Workshop,
  { lab: typedLab, name, mistake }: NewMutant,
  context: Context,
): Promise<ExitCode> {
  const { desk, terminal } = context;
  const folder = desk.shown(workshop.dir);
  workshop.catchUp();
  const diff = workshop.difference();
  if (diff === '') {
    throw new InputError(
      `${folder} is still the same as the solution.`,
      'Make the mistake there, and type this again; or remove the folder.',
    );
  }
  const file = join(lab.dir, 'mutants', `${name}.diff`);
  const before = textIfThere(file);
  const { mutant: begun = name } = workshop;
  if (before !== undefined && begun !== name) {
    throw new InputError(
      `${folder} holds the mistake of ${begun}, which would replace that of ${name}.`,
      `Remove the folder, or save it first: npx netsplit new mutant ${shellWord(typedLab)} ${begun}`,
    );
  }
  const sentence = mistake ?? headerOf(before, 'mistake');
  if (sentence === undefined) {
    throw new UsageError(
      'A mutant says in one sentence what is wrong.',
      "For one: --mistake 'a copy of a request is performed again'",
    );
  }
  await refuseUnknownNames(lab, workshop);
  const catching = await catchersOf(lab, workshop.texts(), context);
  const [first] = catching;
  const { bold, green, red } = terminal.colours;
  terminal.answer({ lab: lab.name, mutant: name, caughtBy: catching.map(({ id }) => id) });
  if (first === undefined) {
    terminal.say(red('All tests pass: none of them catches this mistake.'));
    terminal.say(
      `Add a test that does, then type this again. The mistake stays in ${folder} until then.`,
    );
    return ExitCode.failures;
  }
  const caughtBy = namedTests(before, catching);
  const reading = headerOf(before, 'reading') ?? `${first.reading.work} ${first.reading.section}`;
  const seenIn = headerOf(before, 'seen-in');
  const header = [
    `# mistake: ${oneLine(sentence)}`,
    `# caught-by: ${caughtBy}`,
    `# reading: ${reading}`,
    ...(seenIn === undefined ? [] : [`# seen-in: ${seenIn}`]),
  ];
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${header.join('\n')}\n${diff}`);
  workshop.close();
  terminal.say(green(`Saved ${desk.shown(file)}.`));
  terminal.say(`${bold('Caught by')} ${catching.map(({ id }) => id).join(', ')}.`);
  if (catching.length > 1) {
    terminal.say(`Its header names ${caughtBy}. Write there the test that names the mistake best.`);
  }
  terminal.say(`Next: npx netsplit verify ${shellWord(typedLab)} --record`);
  return ExitCode.ok;
}

/** TypeScript's codes for "Cannot find name". */
const UNKNOWN_NAME = /^TS(2304|2552|2662|2663)$/;

/** A misspelled name throws in every test, which proves nothing about them. Other errors of types may be the mistake itself. */
async function refuseUnknownNames(lab: Lab, workshop: Workshop): Promise<void> {
  const { typeCheck } = await import('@netsplit/harness');
  const checked = await typeCheck(lab.dir, basename(workshop.dir));
  const problems = checked.kind === 'checked' ? checked.problems : [];
  const slip = problems.find(({ code }) => UNKNOWN_NAME.test(code));
  if (slip === undefined) return;
  throw new InputError(
    `${slip.file}:${slip.line} ${slip.message}`,
    'Every test would fail on that error, and not on the mistake. Correct it, and type this again.',
  );
}

/** Runs the tests on the solution with the mistake, and returns those that fail. */
async function catchersOf(
  lab: Lab,
  edited: Texts,
  { terminal }: Context,
): Promise<readonly LabTest[]> {
  const { failuresOf, loadSubject } = await import('@netsplit/harness');
  const [tests, subject] = await Promise.all([
    loadTests(lab),
    loadSubject({ labDir: lab.dir, source: 'solution', edited }),
  ]);
  const found: LabTest[] = [];
  for (const [index, test] of tests.entries()) {
    terminal.status(`${test.id}, ${index + 1} of ${tests.length} tests`);
    if (test.id in (await failuresOf(subject, [test]))) found.push(test);
  }
  terminal.clearStatus();
  return found;
}

/** The tests for the header: those that its author chose, if they catch the mistake; else the first that does. */
function namedTests(before: string | undefined, catching: readonly LabTest[]): string {
  const ids = catching.map(({ id }) => id);
  const chosen = (headerOf(before, 'caught-by') ?? '').split(/[\s,]+/);
  const named = chosen.filter((id) => ids.includes(id));
  return (named.length > 0 ? named : ids.slice(0, 1)).join(', ');
}

function headerOf(text: string | undefined, key: string): string | undefined {
  return new RegExp(`^# ${key}: *(.+)$`, 'm').exec(text ?? '')?.[1]?.trim();
}

const oneLine = (text: string): string => text.trim().replaceAll(/\s+/g, ' ');
