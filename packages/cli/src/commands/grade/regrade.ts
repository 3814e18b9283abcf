import { availableParallelism, userInfo } from 'node:os';
import { resolve } from 'node:path';
import { workTitles } from '@netsplit/course';
import type { ClassStore, HandIn, KeptRound, StudentGrade, Verdict } from '@netsplit/grader';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { InputError, UsageError } from '../../errors.ts';
import { gradebookFor, readRules, type RulesOptions } from './gradebook.ts';
import { expectJail } from './jail.ts';
import { optionsOf, type PlaceOptions, untilStopped, withRound } from './chosen-class.ts';
import { expectNotLeft } from './left-students.ts';
import { ClassProgress } from './progress.ts';
import { replacedAsData, replacedVerdicts, sayReplaced } from './replaced-verdicts.ts';
import { labOfRound } from './round-lab.ts';
import { asInLastReports, sayOldAnonymous, writeRoundReports } from './report.ts';
import { studentNamed } from './student-named.ts';
import { resumeCommand } from './unfinished.ts';
import { count } from '../../terminal/count.ts';
import { warnOfUnused } from '../../terminal/unused-options.ts';

interface RegradeOptions extends PlaceOptions, RulesOptions {
  readonly out?: string;
  readonly tests?: readonly string[];
  readonly errors?: boolean;
  readonly by?: string;
  readonly why?: string;
  readonly jobs?: number;
}

export function defineRegrade(command: Command, context: Context, finish: Finish): void {
  command
    .command('regrade')
    .description(
      'Grade a student’s latest hand-in, and the one that counts, again. Compare the verdicts.',
    )
    .argument(
      '[student]',
      'any name that the roster has: id, email, login, number (default: everybody)',
    )
    .option('--errors', 'only submissions on which the grader itself failed')
    .option('--by <name>', 'your name for the log (default: your user name)')
    .option('--why <text>', 'the reason, for the log')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit grade regrade alice --out results/ --why appeal', 'all tests'],
        ['npx netsplit grade regrade alice --out results/ --tests B4', 'one test'],
        ['npx netsplit grade regrade --errors --out results/', 'after a fault of this machine'],
      ),
    )
    .action(async (student: string | undefined, _options: unknown, own: Command) =>
      finish(await regrade(student, optionsOf(own), context)),
    );
}

async function regrade(
  student: string | undefined,
  given: RegradeOptions,
  context: Context,
): Promise<ExitCode> {
  warnOfUnused(
    given,
    ['hidden', 'seeds', 'runs', 'exam', 'languages', 'stories', 'from'],
    'regrade repeats the round with its own tests, seeds and options. For others, grade the class with a new --round.',
    context.terminal,
  );
  return withRound(given, context, async (store, round, options) => {
    const { desk, terminal } = context;
    const { gradeClass, GradingQueue, expectSameLab, unfinishedGradings, writeResults } =
      await import('@netsplit/grader');
    const lab = labOfRound(round, options, desk);
    expectSameLab(round, lab.dir);
    const asBefore = await asInLastReports(options, round, context);
    if (round.settings.host === 'jail') await expectJail();
    const before = await store.verdicts(round);
    const rules = await readRules(asBefore, context);
    const handIns = await store.handIns(round);
    if (student !== undefined) await expectNotLeft(student, store, round, rules.roster);
    const named =
      student === undefined ? undefined : await studentNamed(student, round, handIns, rules.roster);
    const tests = options.tests?.map((id) => idOfTest(id, round));
    const { students } = await gradebookFor(store, round, rules, lab, context);
    const own = named && students.find((grade) => grade.student.id === named.id);
    const candidates = candidatesOf(own, handIns, options.errors === true);
    const counted = students.flatMap(({ student: { id }, attempt }) =>
      attempt !== undefined && (named === undefined || named.id === id) ? attempt.handIn : [],
    );
    const chosen = submissionsOf([...candidates, ...counted], before, options.errors === true);
    if (chosen.length === 0) {
      throw new InputError(
        student === undefined
          ? 'There is nothing to grade again.'
          : `Round ${round.round.name} has no hand-in of ${student} to grade again.`,
      );
    }
    if (own !== undefined && options.errors !== true && chosen.length > 1) {
      const numberOf = (one: HandIn | undefined): number =>
        own.attempts.findIndex(({ handIn }) => handIn === one) + 1;
      terminal.say(
        `Hand-in ${numberOf(counted[0])} counts, and hand-in ${numberOf(candidates[0])} is the latest. Both are graded again.`,
      );
    }
    const { again } = await unfinishedGradings(store, round);
    if (again > 0)
      terminal.say(`An earlier regrade is finished too: ${count(again, 'submission')}.`);
    const queue = await GradingQueue.open(store);
    for (const submission of chosen) await queue.askAgain(round, submission, tests);
    await queue.close();
    await store.decide(round, {
      kind: 'regrade',
      by: options.by ?? userInfo().username,
      why: options.why ?? (options.errors === true ? 'the grader had failed' : 'asked for'),
      ...(named === undefined ? {} : { student: named.id }),
      ...(named !== undefined && rules.roster !== undefined && { line: named }),
      ...(tests === undefined ? {} : { data: { tests } }),
    });
    const { signal, release } = untilStopped();
    const progress = new ClassProgress(terminal);
    progress.remember(handIns);
    const graded = await gradeClass({
      store,
      round,
      paths: [],
      labDir: lab.dir,
      workTitles: workTitles(desk.catalogue()),
      jobs: options.jobs ?? availableParallelism(),
      signal,
      onEvent: (event) => progress.show(event),
    }).finally(release);
    terminal.clearStatus();
    if (options.out !== undefined) {
      await writeResults(store, round, resolve(desk.cwd, options.out));
      if (graded.isWhole) {
        await writeRoundReports(store, round, asBefore, context);
        sayOldAnonymous(asBefore, context);
      }
    }
    const differences = replacedVerdicts(before, await store.verdicts(round));
    sayReplaced(differences, handIns, terminal);
    if (!graded.isWhole) {
      terminal.say(`Stopped. To finish it: ${resumeCommand(round, options, context)}`);
      return ExitCode.interrupted;
    }
    const fault = await faultOfMachine(store, round, chosen);
    if (differences.length > 0) {
      terminal.say(
        `Graded again: ${chosen.length}. ${differences.length === 1 ? '1 verdict differs and replaces the earlier one' : `${differences.length} verdicts differ and replace the earlier ones`}.`,
      );
    } else if (fault === undefined) {
      terminal.say(`Graded again: ${chosen.length}. Every verdict and fingerprint is the same.`);
    }
    if (fault !== undefined) terminal.aside(terminal.asideColours.yellow(fault));
    terminal.answer({ submissions: chosen, fault, differences: replacedAsData(differences) });
    if (fault !== undefined) return ExitCode.machine;
    return differences.every(({ was }) => was.status === 'error') ? ExitCode.ok : ExitCode.failures;
  });
}

/** Says on how many of these submissions the grader has given up; undefined if on none. */
async function faultOfMachine(
  store: ClassStore,
  round: KeptRound,
  submissions: readonly string[],
): Promise<string | undefined> {
  const latest = new Map(
    (await store.allVerdicts(round)).map(({ verdict }) => [verdict.submission, verdict]),
  );
  const [first, ...others] = submissions
    .flatMap((hash) => latest.get(hash) ?? [])
    .filter(({ why }) => why === 'machine');
  if (first === undefined) return undefined;
  const cause = first.detail?.split('\n')[0] ?? first.message;
  return `The grader itself failed on ${others.length + 1} of ${submissions.length}, whose earlier verdicts stay: ${cause}\nSee npx netsplit doctor --grading, then run this command again.`;
}

/** @throws {UsageError} for a test that the round lacks */
function idOfTest(typed: string, { round }: KeptRound): string {
  const ids = round.tests.map(({ id }) => id);
  const id = ids.includes(typed)
    ? typed
    : ids.find((one) => one.toLowerCase() === typed.toLowerCase());
  if (id === undefined) throw new UsageError(`Round ${round.name} has no test ${typed}.`);
  return id;
}

/** The latest hand-in of a student, or of each student. After errors of the grader, an earlier one may count once it is graded. */
function candidatesOf(
  student: StudentGrade | undefined,
  handIns: readonly HandIn[],
  isForErrors: boolean,
): readonly HandIn[] {
  const readable =
    student === undefined
      ? handIns.filter(({ submission }) => submission !== '')
      : readableOf(student);
  if (isForErrors) return readable;
  if (student !== undefined) return readable.slice(-1);
  return [...new Map(readable.map((handIn) => [handIn.student, handIn])).values()];
}

function submissionsOf(
  handIns: readonly HandIn[],
  before: readonly Verdict[],
  isForErrors: boolean,
): readonly string[] {
  const failed = new Set(
    before.filter(({ status }) => status === 'error').map(({ submission }) => submission),
  );
  return [...new Set(handIns.map(({ submission }) => submission))].filter(
    (submission) => submission !== '' && (!isForErrors || failed.has(submission)),
  );
}

/** @throws {InputError} if the student has only hand-ins that could not be read */
function readableOf({ student, attempts }: StudentGrade): readonly HandIn[] {
  const own = attempts.map(({ handIn }) => handIn);
  const readable = own.filter(({ submission }) => submission !== '');
  const problem = own.at(-1)?.problem;
  if (readable.length > 0 || problem === undefined) return readable;
  throw new InputError(
    `The hand-in of ${student.id} could not be read, so it has no code to grade. ${problem}`,
    'Put a corrected hand-in with the others, and grade the class again. Or set the score with grade override.',
  );
}
