import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type HandoutMarker, workTitles } from '@netsplit/course';
import type { GradeOptions, Graded, Story } from '@netsplit/grader';
import type { LabTest } from '@netsplit/harness';
import type { Language } from '@netsplit/languages/language';
import type { Context } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { citationFrom, loadTests } from '../../workspace/lab-code.ts';
import { InputError, UsageError } from '../../errors.ts';
import { wrap } from '../../terminal/wrap.ts';
import { checkHiddenAwaits } from '../../workspace/missing-await.ts';
import { writeResult } from '../../workspace/write-result.ts';
import { type Format, formatted, type OneRulesOptions, rulesOfOne } from './format.ts';
import { expectJail } from './jail.ts';
import { keepStory, type KeptStory } from './stories.ts';
import { warnOfUnused } from '../../terminal/unused-options.ts';

export interface OneOptions extends OneRulesOptions {
  readonly one: string;
  readonly lab?: string;
  readonly seeds?: readonly number[];
  readonly runs?: number;
  readonly tests?: readonly string[];
  /** The folder for failure reports and traces. */
  readonly traces?: string;
  /** The most failures to write there. */
  readonly stories?: number;
  /** A folder with tests of the instructor's own. */
  readonly hidden?: string;
  /** Languages that are accepted besides TypeScript. */
  readonly languages?: readonly Language[] | undefined;
  readonly format?: Format;
  /** The file to write the formatted result to, instead of the terminal. */
  readonly to?: string;
  /** Commander's name for `--unsafe-no-jail`. */
  readonly unsafeNoJail?: boolean;
}

/** The same as in `netsplit test`. */
const DEFAULT_RUNS = 100;

/** Grades one submission, and stores nothing. */
export async function gradeOne(options: OneOptions, context: Context): Promise<ExitCode> {
  const { desk, terminal } = context;
  const { one, lab: labName, seeds = [1], runs, unsafeNoJail = false } = options;
  if (labName === undefined) throw new UsageError('Name the lab.', 'For one: --lab first-contact');
  const lab = desk.lab(labName);
  const path = resolve(desk.cwd, one);
  if (!existsSync(path)) throw new InputError(`There is no ${one}.`);
  const { hidden } = options;
  if (hidden !== undefined)
    await checkHiddenAwaits(resolve(desk.cwd, hidden), !unsafeNoJail, terminal);
  const {
    bundleHidden,
    expectHiddenTests,
    gradeSubmission,
    loadHidden,
    otherTestsCheck,
    passedOverWarning,
  } = await import('@netsplit/grader');
  const brought =
    hidden === undefined
      ? []
      : await loadHidden(await bundleHidden(resolve(desk.cwd, hidden)), lab.dir);
  if (hidden !== undefined) expectHiddenTests(brought, hidden);
  const named = chosen([...(await loadTests(lab)), ...brought], options.tests);
  // As in a class, --tests chooses among the lab's tests. Here it may also choose among the hidden ones.
  const tests = brought.some((test) => named.includes(test)) ? named : [...named, ...brought];
  const isHidden = (test: LabTest): boolean => brought.includes(test);
  const rules = await rulesOfOne(options, context);
  if (options.format === undefined)
    warnOfUnused(options, ['to', 'metadata'], 'Add --format.', terminal);
  if (rules.metadata !== undefined && rules.rubric.counts === 'best')
    terminal.aside('"counts": "best" has no effect here: Gradescope counts the active submission.');
  if (rules.isExam) warnOfUnused(options, ['traces'], 'An exam has no stories.', terminal);
  const handedIn = await ofThisVariant(path, lab.name, desk.handoutOf(lab));
  if (!unsafeNoJail) await expectJail(options.languages);
  terminal.status(`${lab.name}: grading ${one}`);
  const stories: Story[] = [];
  const graded = await gradeSubmission({
    submission: handedIn,
    lab: lab.name,
    labDir: lab.dir,
    tests,
    seeds,
    runs,
    languages: options.languages,
    host: unsafeNoJail ? 'direct' : 'jail',
    ...(options.traces === undefined || rules.isExam
      ? {}
      : {
          stories: {
            isHidden,
            most: options.stories,
            onStory: (story: Story) => stories.push(story),
            cite: citationFrom(desk.catalogue()),
          },
        }),
  });
  const kept: KeptStory[] = [];
  const folder = resolve(desk.cwd, options.traces ?? '.');
  const titles = workTitles(desk.catalogue());
  for (const story of stories) kept.push(await keepStory(folder, lab.name, story, titles));
  terminal.clearStatus();
  if (options.format === undefined) say(graded, terminal);
  else {
    const about = { lab, tests, isHidden, seeds, runs: runs ?? DEFAULT_RUNS, path, rules };
    const text = await formatted(options.format, graded, about);
    if (options.to === undefined) terminal.say(text.trimEnd());
    else writeResult(resolve(desk.cwd, options.to), text);
  }
  for (const { test, page, text } of kept) {
    terminal.aside(`${test}: ${desk.shown(page ?? text)}`);
  }
  if (unsafeNoJail) terminal.aside('Graded without the jail: these results prove nothing.');
  const { submission, problem, verdicts } = graded;
  const doubt = passedOverWarning(submission?.passedOver);
  if (doubt !== undefined) terminal.aside(`${one}: ${doubt}.`);
  if (otherTestsCheck(lab.dir)({ submission }))
    terminal.aside(
      `${one} was tested with other tests than these. If that is not meant, grade with the course that was handed out.`,
    );
  terminal.answer({
    submission: submission && { hash: submission.hash, files: submission.files.length },
    problem,
    unsafe: unsafeNoJail,
    verdicts,
    ...(options.traces === undefined ? {} : { stories: kept }),
  });
  const isOurs = verdicts.some(({ status }) => status === 'error');
  return isOurs
    ? ExitCode.machine
    : verdicts.every(({ status }) => status === 'passed')
      ? ExitCode.ok
      : ExitCode.failures;
}

function say({ problem, verdicts }: Graded, terminal: Context['terminal']): void {
  const { bold, dim, green, red, yellow } = terminal.colours;
  const marks = {
    passed: green('✓'),
    failed: red('✗'),
    error: yellow('!'),
    'not-run': yellow('–'),
  } as const;
  if (problem === undefined) {
    for (const { status, test, message } of verdicts) {
      // A search that passes may say that it could not judge the code.
      const isPlain = status === 'passed' && message === 'Passed.';
      terminal.say(`${marks[status]} ${test.padEnd(4)}${isPlain ? '' : ` ${message}`}`);
    }
  } else {
    terminal.say(wrap(problem, terminal.columns, ''));
  }
  const passed = verdicts.filter(({ status }) => status === 'passed').length;
  const ms = verdicts.reduce((sum, { cost }) => sum + cost.ms, 0);
  terminal.say();
  terminal.say(
    `${bold(`${passed} of ${verdicts.length} tests pass`)} ${dim(`(${Math.round(ms / 1000)} s)`)}`,
  );
}

/** Returns the tests with these ids, in the order of the ids. */
export function chosen<Test extends { readonly id: string }>(
  tests: readonly Test[],
  ids: readonly string[] | undefined,
  hint?: string,
): readonly Test[] {
  if (ids === undefined) return tests;
  return ids.map((id) => {
    const test = tests.find((one) => one.id === id);
    if (test === undefined) throw new UsageError(`There is no test ${id}.`, hint);
    return test;
  });
}

/**
 * Reads a submission. A refused one stays a path, so that the grading gives the reason in its verdicts.
 *
 * @throws {InputError} for another variant. That may be the instructor's mistake, so it must give no score
 */
async function ofThisVariant(
  path: string,
  lab: string,
  handout: HandoutMarker | undefined,
): Promise<GradeOptions['submission']> {
  const { takeIn, variantProblem } = await import('@netsplit/grader');
  const submission = await takeIn(path, lab).catch(() => undefined);
  const problem = variantProblem(submission, handout?.variant, handout?.variantKey);
  if (problem !== undefined)
    throw new InputError(
      problem,
      'Run the command in the folder of the staff’s copy. If this is that copy, the student worked in another one: ask for the code in this term’s course.',
    );
  return submission ?? path;
}
