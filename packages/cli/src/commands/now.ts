import type { Lab, NextStep } from '@netsplit/course';
import type { TestResult } from '@netsplit/harness';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { ExitCode } from '../exit-code.ts';
import { lastLab, sayFinish, sayIdeaFor } from './course/finished.ts';
import { isAllSolved, sayChangedLabs } from './course/changed-labs.ts';
import { binOption, type CodeSource, isProgram, loadCode } from '../workspace/code-under-test.ts';
import { lastSource } from '../workspace/last-program.ts';
import { loadTests } from '../workspace/lab-code.ts';
import { NO_COURSE_HINT } from '../workspace/desk.ts';
import { sayLab, sayLabInShort } from './course/lab-lines.ts';
import { ensureOwnCode, ownCode } from '../workspace/own-code.ts';
import { resultDocument, sayFailure } from './test/report.ts';
import { runSession } from './test/run.ts';
import { InputError, type Trouble, troubleOf } from '../errors.ts';
import { labDocuments } from './course.ts';

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .addHelpText(
      'after',
      examples(
        ['npx netsplit', 'what is solved, on which seeds, and the next failing test in full'],
        ['npx netsplit course', 'list the labs, and run no test'],
        ['npm start', 'the same, and installs what is missing'],
      ),
    )
    .action(async () => finish(await now(context)));
}

/**
 * Offers to begin a course in an empty folder. @throws {InputError} if the folder has files, or there is no
 * terminal to ask in
 */
async function offerToBegin(context: Context): Promise<ExitCode> {
  const { desk, terminal } = context;
  const { begin, isFree } = await import('./begin.ts');
  if (!terminal.interactive || !isFree(desk.cwd)) {
    throw new InputError(`There is no lab in ${desk.cwd}.`, NO_COURSE_HINT);
  }
  const { confirm, isCancel } = await import('@clack/prompts');
  const answer = await confirm({ message: `Begin the course here, in ${desk.cwd}?` });
  if (isCancel(answer)) process.exit(ExitCode.interrupted);
  if (!answer) return ExitCode.ok;
  return begin(desk.cwd, { git: true, install: true }, context);
}

/** The next unsolved test, with its result on the present code. */
interface Attempt {
  readonly step: NextStep;
  readonly failure?: TestResult;
  readonly trouble?: Trouble;
}

async function now(context: Context): Promise<ExitCode> {
  const { desk, terminal } = context;
  if (desk.labs.length === 0) return offerToBegin(context);
  // Read first, because trying a test makes its lab the last one.
  const before = lastLab({ desk });
  const attempt = await tryNext(context);
  for (const lab of desk.labs) {
    if (lab === attempt?.step.lab) sayLab(lab, context, true);
    else sayLabInShort(lab, context);
  }
  const changed = await sayChangedLabs(context.desk.labs, context);
  terminal.say();
  if (attempt === undefined) {
    if (changed.length === 0) sayFinish(context);
  } else {
    sayNext(attempt, context);
    if (
      before !== undefined &&
      before !== attempt.step.lab &&
      isAllSolved(before, context) &&
      !changed.includes(before)
    )
      sayIdeaFor(before, context);
  }
  terminal.answer({ ...documentOf(attempt, context), changed: changed.map(({ name }) => name) });
  return ExitCode.ok;
}

// How long unsolved tests may run and pass before the next one is only named: the screen of a newcomer must
// not stay empty.
const PATIENCE_MS = 2500;

/** Runs the unsolved tests in order until one fails. */
async function tryNext(context: Context): Promise<Attempt | undefined> {
  const { desk, terminal } = context;
  const began = performance.now();
  for (let last: string | undefined; ;) {
    const step = desk.next();
    if (step === undefined) return undefined;
    const { lab, tests } = step;
    // If verdicts cannot be stored (a full disk), the same test would come up for ever.
    const place = `${lab.name} ${tests[0].id}`;
    if (place === last || performance.now() - began > PATIENCE_MS) return { step };
    last = place;
    const source = lastSource(lab, desk);
    // The starter's failure would not be this student's.
    if (source === undefined) return { step };
    if (source === 'src' && ensureOwnCode(lab)) {
      terminal.say(`Made ${desk.shown(ownCode(lab))} from the starter: this is yours to write in.`);
      terminal.say();
    }
    try {
      const failure = await firstFailure(step, source, began + PATIENCE_MS, context);
      if (failure !== undefined) return { step, failure };
    } catch (error) {
      const trouble = troubleOf(error);
      if (trouble.kind === 'bug') throw error;
      return { step, trouble };
    }
  }
}

/** Runs the tests of a step until one fails, or until a time of `performance.now()`. */
async function firstFailure(
  { lab, tests }: NextStep,
  source: CodeSource,
  untilMs: number,
  { desk, terminal }: Context,
): Promise<TestResult | undefined> {
  const [all, code] = await Promise.all([loadTests(lab), loadCode(lab.dir, source)]);
  try {
    const wanted = all.filter(
      ({ id, kind }) =>
        tests.some((test) => test.id === id) && (code.copies || kind !== 'exhaustive'),
    );
    const session = { lab, tests: wanted, subject: code.subject, source, keep: true };
    for await (const result of runSession(session, desk, terminal)) {
      if (result.status === 'failed') return result;
      if (performance.now() > untilMs) break;
    }
    return undefined;
  } finally {
    code.close();
  }
}

/** The name of the student's code, and the option that other commands need for it. */
function wordsFor(
  source: CodeSource | undefined,
  lab: Lab,
  desk: Context['desk'],
): { readonly code: string; readonly bin: string } {
  if (source === undefined) return { code: 'your program', bin: ' --bin <command>' };
  if (isProgram(source)) return { code: source.bin, bin: ` ${binOption(source)}` };
  return { code: desk.shown(ownCode(lab)), bin: '' };
}

function sayNext({ step, failure, trouble }: Attempt, { desk, terminal }: Context): void {
  const { bold, red, cyan, dim } = terminal.colours;
  const { lab, part, tests } = step;
  const test = failure?.id ?? tests[0].id;
  terminal.say(`${bold('Next:')} ${lab.manifest.title}, part ${part.id}: ${part.title}`);
  const { code, bin } = wordsFor(lastSource(lab, desk), lab, desk);
  terminal.say(dim(`Your code: ${code}. The handout: ${desk.shown(lab.dir)}/README.md.`));
  if (failure !== undefined) sayFailure(failure, terminal);
  else if (trouble === undefined)
    terminal.say(`No test failed just now. The next one to run is ${test}.`);
  if (trouble !== undefined) {
    terminal.say();
    terminal.say(red(trouble.message));
    if (trouble.hint !== undefined) terminal.say(trouble.hint);
  }
  terminal.say();
  terminal.say(bold('Type next:'));
  const commands = [
    [
      `npx netsplit test ${lab.name} ${part.id} --watch${bin}`,
      `part ${part.id}, again at every save`,
    ],
    failure?.failure?.traceFile === undefined
      ? [`npx netsplit readings ${lab.name}`, 'what to read first']
      : [`npx netsplit view ${lab.name}${bin}`, 'step through this failure'],
    [`npx netsplit hint ${lab.name} ${test}`, 'when you are stuck'],
    ['npx netsplit course', 'all labs, and the core path'],
  ] as const;
  const width = Math.max(...commands.map(([typed]) => typed.length));
  for (const [typed, purpose] of commands)
    terminal.say(`  ${cyan(typed.padEnd(width))}  ${dim(purpose)}`);
}

function documentOf(attempt: Attempt | undefined, context: Context): object {
  return {
    labs: labDocuments(context),
    next:
      attempt === undefined
        ? null
        : {
            lab: attempt.step.lab.name,
            part: attempt.step.part.id,
            test: attempt.failure?.id ?? attempt.step.tests[0].id,
            ...(attempt.failure && { result: resultDocument(attempt.failure) }),
            ...(attempt.trouble && { error: attempt.trouble }),
          },
    ...(attempt === undefined && { ideas: context.desk.readings().ideas }),
  };
}
