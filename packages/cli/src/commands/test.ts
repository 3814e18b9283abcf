import inspector from 'node:inspector';
import { availableParallelism } from 'node:os';
import type { FaultSetName, Subject, TestResult, TypeProblem } from '@netsplit/harness';
import type { Lab } from '@netsplit/course';
import { Option, type Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { sayCallLines } from './test/call-lines.ts';
import { choiceOf, withTests } from './test/choice.ts';
import { clearestOf } from './test/clearest.ts';
import { updateAdviceInTraces, withOpenAdvice } from './test/open-advice.ts';
import { sayCoverage } from './test/coverage.ts';
import { effortOf } from './test/effort.ts';
import { totalsOf } from './test/totals.ts';
import { diagnosisOf, isDiagnosisOn, sayDiagnosis } from './test/diagnosis.ts';
import { sayLocated } from './test/locate.ts';
import { sayRepair } from './test/repair.ts';
import { saySlips } from './test/slips.ts';
import { ExitCode } from '../exit-code.ts';
import { preferTrace } from '../runs/latest-failure.ts';
import { chosenNumbers } from '../runs/statements.ts';
import { loadTests } from '../workspace/lab-code.ts';
import { HIGHEST_NUMBER, wholeNumber } from '../terminal/number-option.ts';
import {
  codeSource,
  type CodeUnderTest,
  folderOf,
  isProgram,
  loadCode,
  binProgram,
  patience,
} from '../workspace/code-under-test.ts';
import { ensureOwnCode, ownCode } from '../workspace/own-code.ts';
import { hasFailed, runSavedSessions, saySessions } from '../runs/saved-sessions.ts';
import { type Target, targetsOf } from '../workspace/target.ts';
import {
  ResultLines,
  resultDocument,
  sayDrawn,
  sayFailure,
  sayTypeProblems,
} from './test/report.ts';
import { keepSessionVerdicts, runSession, whyLeftOut } from './test/run.ts';
import { InputError, troubleOf, UsageError } from '../errors.ts';
import { hashOfOwnCode } from '../workspace/changed-code.ts';
import { testFileChangedSince } from '../workspace/changed-tests.ts';
import { startTypeCheck } from '../workspace/type-check.ts';
import { sayWhatNow } from './test/next-step.ts';

interface TestOptions {
  readonly test?: string;
  readonly watch?: boolean;
  readonly seed?: number;
  readonly repeat?: number;
  readonly skip?: string;
  readonly session?: string | true;
  readonly runs?: number;
  readonly faults?: FaultSetName;
  readonly maxEvents?: number;
  readonly states?: number;
  readonly verbose?: boolean;
  readonly solution?: boolean;
  readonly bin?: string;
  readonly patience?: number;
  readonly twice?: boolean;
  readonly all?: boolean;
  readonly diagnosis: boolean;
  readonly coverage?: boolean;
  readonly locate?: boolean;
  readonly jobs?: number;
  readonly lines?: readonly number[] | true;
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('[lab]', 'the lab; without it, the lab you are in, or the last one')
    .argument('[parts...]', 'parts (A) or tests (A2); without any, all of them')
    .option('-t, --test <id>', 'only this test of the lab or of its part', together)
    .option('-w, --watch', 'run again at every save')
    .option('-s, --seed <n>', 'draw other cases (default 1)', wholeNumber('--seed', 0))
    .option(
      '--repeat <n>',
      'run each test, and each saved session, with this many seeds',
      wholeNumber('--repeat', 1, 100_000),
    )
    .option('--skip <ids>', 'leave out these tests, parts or saved sessions: B14,C', together)
    .option('--session [name]', 'only your saved sessions, or the one of this name')
    .option(
      '-r, --runs <n>',
      'cases that a property draws (default 100); more if a situation that it needs has not come',
      wholeNumber('--runs', 1),
    )
    .addOption(
      new Option(
        '-f, --faults <set>',
        'how hard the cases are: few faults, a random swarm (default), or all at once',
      ).choices(['lite', 'swarm', 'harsh'] satisfies FaultSetName[]),
    )
    .option(
      '--max-events <n>',
      'end a run that has more events (default: each test’s own limit)',
      wholeNumber('--max-events', 1),
    )
    .option(
      '--states <n>',
      'let each search, or each stage of one, try this many states (default: each test’s own limit)',
      wholeNumber('--states', 1),
    )
    .option(
      '-j, --jobs <n>',
      'run this many tests at once (default: one per processor; one under a debugger)',
      wholeNumber('--jobs', 1, 256),
    )
    .option(
      '--lines [calls]',
      'if a test of functions fails, print the lines of your code that ran in these calls (3,7 or 3-7), with their values (default: those that the failure shows, or the last)',
      (text: string) => chosenNumbers(text, 'calls'),
    )
    .option(
      '--coverage',
      'if the tests pass, list the code that they never ran, and try the limits that they never reached',
    )
    .option(
      '--locate',
      'if a test fails, try small edits of your code to find the line of the mistake',
    )
    .option('-v, --verbose', 'print the kinds of fault that each property drew')
    .option('--solution', 'test the reference instead of your code')
    .addOption(binProgram)
    .addOption(patience)
    .option('--twice', 'also run each test, or a first case, twice and compare (always in CI)')
    .option('-a, --all', 'show every failure in full, and leave out no test after a failure')
    .option(
      '--no-diagnosis',
      'do not say which classic mistake a failure looks like, and try no repairs',
    )
    .addHelpText(
      'after',
      examples(
        ['npx netsplit test', 'the lab you are in, or the last one'],
        ['npx netsplit test first-contact A', 'part A'],
        ['npx netsplit test first-contact --test A2', 'one test'],
        ['npx netsplit test --watch', 'again at every save'],
        ['npx netsplit test raft A5 --repeat 100', 'one test with a hundred seeds'],
        ['npx netsplit test raft B3 --locate', 'the line at which one edit lets B3 pass'],
        ['npx netsplit test raft --coverage', 'the code that no test has tried'],
        ['npx netsplit test paxos B40 --states 200000', 'a search that goes further'],
        ['npx netsplit test raft B --skip B14', 'a part without its longest test'],
        ['npx netsplit test first-contact --seed 7 --runs 1000', 'other cases, and more of them'],
        [
          "npx netsplit test first-contact --bin 'python3 node.py'",
          'your code in another language',
        ],
      ),
    )
    .action(async (lab: string | undefined, parts: string[], options: TestOptions) =>
      finish(await test(lab === undefined ? [] : [lab, ...parts], options, context)),
    );
}

/** Joins the values of an option that is given several times. */
function together(value: string, earlier: string | undefined): string {
  return earlier === undefined ? value : `${earlier},${value}`;
}

async function test(
  words: readonly string[],
  options: TestOptions,
  context: Context,
): Promise<ExitCode> {
  const { terminal, desk } = context;
  const named = targetsOf(desk, words);
  const [{ lab }] = named;
  const targets = options.test === undefined ? named : withTests(named, options.test);
  const source = codeSource(options, desk.cwd);
  for (const option of ['lines', 'coverage', 'locate'] as const) {
    if (options[option] !== undefined && isProgram(source))
      throw new UsageError(`--${option} follows only code in TypeScript, not a program.`);
  }
  if ((options.seed ?? 1) + (options.repeat ?? 1) - 1 > HIGHEST_NUMBER)
    throw new UsageError(
      `--repeat counts up from --seed, and the highest seed is ${HIGHEST_NUMBER}.`,
    );
  if (options.locate === true && !isDiagnosisOn(context))
    throw new UsageError('--locate is turned off here, because NETSPLIT_DIAGNOSIS is off.');
  if (source === 'src' && ensureOwnCode(lab)) {
    terminal.say(`Made ${desk.shown(ownCode(lab))} from the starter: this is yours to write in.`);
  }
  if (options.watch !== true) return runOnce(targets, options, context);
  if (terminal.json)
    throw new UsageError('--watch and --json do not go together: watching never ends.');
  const { watchFolder } = await import('../workspace/watch.ts');
  return watchFolder(folderOf(lab, source), terminal, async (outdated) => {
    try {
      // A program may write files beside itself, and would never get its verdict.
      await runOnce(targets, options, context, isProgram(source) ? undefined : outdated);
      const changed = testFileChangedSince(lab, performance.timeOrigin);
      if (changed !== undefined) {
        const stale = `${changed} has changed, and this command may still run the old tests. Start it again.`;
        terminal.say(terminal.colours.yellow(stale));
      }
    } catch (error) {
      // Half-written code often does not load: say so and go on watching.
      const { kind, message, hint } = troubleOf(error);
      if (kind === 'bug') throw error;
      terminal.say(terminal.colours.red(message));
      if (hint !== undefined) terminal.say(terminal.colours.dim(hint));
    }
  });
}

async function runOnce(
  targets: readonly [Target, ...Target[]],
  options: TestOptions,
  context: Context,
  signal?: AbortSignal,
): Promise<ExitCode> {
  const { terminal, desk } = context;
  const [{ lab }] = targets;
  const readAt = new Date().toISOString();
  const source = codeSource(options, desk.cwd);
  const typeCheck = source === 'src' ? startTypeCheck(lab) : undefined;
  let code: CodeUnderTest | undefined;
  try {
    const [all, loaded] = await Promise.all([loadTests(lab), loadCode(lab.dir, source)]);
    code = loaded;
    const { subject, checks } = code;
    const chosen = choiceOf(targets, options);
    const wanted = all.filter((each) => chosen.has(each));
    const tests = wanted.filter(({ kind }) => loaded.copies || kind !== 'exhaustive');
    if (wanted.length === 0 && options.session === undefined) {
      throw new UsageError('--skip leaves no test to run.');
    }
    const left = wanted.filter((test) => !tests.includes(test)).map(({ id }) => id);
    const why = `because the program cannot copy its nodes: ${left.join(', ')}`;
    if (tests.length === 0 && left.length > 0) {
      throw new InputError(
        `No test was run, ${why}.`,
        'Let it answer `copy`: docs/guides/student/protocol.md',
      );
    }
    const { seed, repeat, runs, faults, maxEvents, states, twice } = options;
    const { bold, dim } = terminal.colours;
    const about = [
      isProgram(source) ? source.bin : desk.shown(`${lab.dir}/${source}`),
      `seed ${seed ?? 1}`,
      ...(faults === undefined ? [] : [`faults ${faults}`]),
    ].join(', ');
    terminal.say(`${bold(lab.manifest.title)} ${dim(`(${about})`)}`);

    if (left.length > 0) terminal.say(dim(`Left out, ${why}`));
    const lines = new ResultLines(lab, terminal);
    const results: TestResult[] = [];
    const keep = source !== 'solution';
    const how = { seed, repeat, runs, faultSet: faults, maxEvents, states, twice };
    // With --patience there is one process of the program, to which a debugger can attach.
    const jobs = options.jobs ?? (options.patience === undefined ? jobsHere() : 1);
    const onEarlyFailure = (result: TestResult): void => lines.sayEarly(result);
    const session = { lab, tests, subject, source, checks, ...how, keep, jobs, onEarlyFailure };
    const stopsAtEndlessRuns = options.all !== true && !terminal.json;
    // A script may read the trace of any failure.
    const showsOne = options.all !== true && terminal.interactive;
    for await (const result of runSession(
      { ...session, stopsAtEndlessRuns, showsOne, readAt, signal },
      desk,
      terminal,
    )) {
      results.push(result);
      lines.say(result);
      if (options.verbose === true) sayDrawn(result, terminal);
    }
    if (signal?.aborted === true) return ExitCode.interrupted;
    const notRun = tests.length - results.length;
    const sessions = await runSavedSessions(lab, all, subject, desk, {
      isChosen: notRun > 0 ? () => false : chosen.hasSession,
      repeat,
    });
    if (keep) keepSessionVerdicts(sessions, session, context);
    const hasFailedSession = sessions.some(hasFailed);
    const failed = results.filter(({ status }) => status === 'failed');
    const clearest = clearestOf(results);
    for (const result of options.all === true ? failed : [clearest]) {
      if (result !== undefined) sayFailure(withOpenAdvice(result, results), terminal);
    }
    const tested = { tests, seed: seed ?? 1, labDir: lab.dir, subject };
    const calls =
      options.lines === undefined || isProgram(source)
        ? undefined
        : await sayCallLines(clearest, options.lines, { ...tested, source }, terminal);
    updateAdviceInTraces(results);
    preferTrace(clearest?.failure?.traceFile);
    saySessions(sessions, terminal);
    // The type check takes longest. With --watch, failures must not wait for it.
    const problems = await typeCheck?.problems;
    if (problems !== undefined) sayTypeProblems(problems, lab, desk, terminal);
    const diagnoses = options.diagnosis && isDiagnosisOn(context);
    const experiment = { tests: all, seed: tested.seed, runs, faultSet: faults };
    const { files = [] } = loaded;
    const slips =
      diagnoses && failed.length > 0
        ? await saySlips(clearest, { ...experiment, source, files }, lab, context)
        : undefined;
    // With --patience, each experiment would stop at the breakpoints again.
    const repair =
      diagnoses && options.patience === undefined
        ? await sayRepair(clearest, loaded, experiment, context)
        : undefined;
    const diagnosis = diagnoses ? await diagnosisOf(lab, results) : undefined;
    if (diagnosis !== undefined) sayDiagnosis(diagnosis, context);
    const located =
      options.locate === true && !isProgram(source)
        ? await sayLocated(
            clearest,
            { ...experiment, states, labDir: lab.dir, source, files },
            terminal,
          )
        : undefined;
    if (notRun > 0) {
      const stopped = `Not run: ${notRun} of ${tests.length} tests, because ${whyLeftOut(results)}. --all runs them anyway.`;
      terminal.say(terminal.colours.yellow(`\n${stopped}`));
    }
    const { codeHash } = subject;
    const { language } = loaded;
    const hasCoverage = options.coverage === true;
    const isOutdated =
      source === 'src' && (await hashOfOwnCode(lab, codeHash, Date.parse(readAt))) !== codeHash;
    if (results.length > 0)
      sayWhatNow(
        {
          lab,
          results,
          shown: clearest,
          problems,
          source,
          codeHash,
          language,
          hasCoverage,
          isOutdated,
          isWatched: options.watch === true,
          // The search for a line has its own limit of events.
          locatesWith:
            diagnoses && located === undefined && maxEvents === undefined ? options : undefined,
          hasFailedSession,
          unfitSessions: sessions.filter(({ status }) => status === 'unfit').length,
        },
        context,
      );
    const coverage =
      hasCoverage && !isProgram(source)
        ? await sayCoverage(results, { labDir: lab.dir, source, codeHash, how }, jobs, terminal)
        : undefined;
    const { DEFAULT_RUNS } = await import('@netsplit/harness');
    terminal.answer({
      ...documentOf(lab, subject, results, problems, options),
      notRun: all.filter(({ id }) => !results.some((one) => one.id === id)).map(({ id }) => id),
      eased: results.filter((one) => effortOf(one, how, DEFAULT_RUNS).isEased).map(({ id }) => id),
      sessions,
      calls,
      coverage,
      diagnosis: diagnosis ?? null,
      repair,
      located,
      slips,
    });
    const isSound = failed.length === 0 && (problems ?? []).length === 0 && !hasFailedSession;
    return isSound ? ExitCode.ok : ExitCode.failures;
  } finally {
    code?.close();
    typeCheck?.stop();
  }
}

/** A debugger sees only this thread: tests in other threads would not stop at breakpoints. */
const jobsHere = (): number => (inspector.url() === undefined ? availableParallelism() : 1);

function documentOf(
  lab: Lab,
  subject: Subject,
  results: readonly TestResult[],
  problems: readonly TypeProblem[] | undefined,
  { seed = 1, faults = 'swarm' }: TestOptions,
): object {
  const passed = results.filter(({ status }) => status === 'passed').length;
  return {
    lab: lab.name,
    subject: subject.name,
    codeHash: subject.codeHash,
    seed,
    faults,
    passed,
    failed: results.length - passed,
    ran: totalsOf(results),
    tests: results.map(resultDocument),
    types: { checked: problems !== undefined, problems: problems ?? [] },
  };
}
