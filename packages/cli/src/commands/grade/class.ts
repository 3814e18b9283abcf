import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import type {
  ClassStore,
  GradedClass,
  KeptRound,
  RoundOptions,
  StudentVerdict,
  Trial,
} from '@netsplit/grader';
import { type Lab, workTitles } from '@netsplit/course';
import { withoutPassword } from '@netsplit/grader/address';
import type { Language } from '@netsplit/languages/language';
import type { Context } from '../../command.ts';
import { formatDuration } from '../../terminal/duration.ts';
import { ExitCode } from '../../exit-code.ts';
import { loadTests } from '../../workspace/lab-code.ts';
import { InputError, UsageError } from '../../errors.ts';
import { readRules, type RulesOptions } from './gradebook.ts';
import { count } from '../../terminal/count.ts';
import { dryRun } from './dry-run.ts';
import { carriedOptions, sayCarriedOver, warnOfLeftBehind } from './earlier-round.ts';
import { expectJail } from './jail.ts';
import { chosen } from './one-submission.ts';
import { classCommand } from './class-command.ts';
import {
  placeOf,
  type PlaceOptions,
  roundNamed,
  untilStopped,
  UPGRADED,
  warnOfSuccessor,
} from './chosen-class.ts';
import { sayFollowUps } from './follow-ups.ts';
import { sayFilesOfLeft } from './left-students.ts';
import { ClassProgress } from './progress.ts';
import { asInLastReports, sayOldAnonymous, saySummary, writeRoundReports } from './report.ts';
import { expectSameRound, lastRoundIn, noteLatestRound, noteRound } from './results-folder.ts';
import { isOfCourse } from './round-lab.ts';
import { withNotedRules, withRoundRules } from './round-rules.ts';
import {
  type Replaced,
  replacedAsData,
  replacedVerdicts,
  sayReplaced,
} from './replaced-verdicts.ts';
import { warnOfUnfinishedRounds } from './unfinished.ts';
import { sayWaitingFiles } from './hand-in-tables.ts';

export interface ClassOptions extends PlaceOptions, RulesOptions {
  readonly out?: string;
  readonly lab?: string;
  readonly hidden?: string;
  readonly runs?: number;
  readonly tests?: readonly string[];
  readonly jobs?: number;
  /** How many failures of each submission the reports show. */
  readonly stories?: number;
  /** Languages that are accepted besides TypeScript. */
  readonly languages?: readonly Language[] | undefined;
  readonly resume?: boolean;
  /** The round whose class a new one begins with. */
  readonly from?: string;
  readonly exam?: boolean;
  readonly dryRun?: boolean;
  readonly unsafeNoJail?: boolean;
  /** Whether new seeds are tried on the lab's own solution first. */
  readonly trial?: boolean;
}

/** Grades a class, or continues an interrupted grading. */
export async function gradeTheClass(
  submissions: readonly string[],
  options: ClassOptions,
  seeds: number | readonly number[] | undefined,
  context: Context,
): Promise<ExitCode> {
  const { desk, terminal } = context;
  if (options.lab === undefined) {
    throw new UsageError('Name the lab.', 'For one: --lab first-contact');
  }
  const lab = desk.lab(options.lab);
  const paths = submissions.map((path) => {
    if (!existsSync(resolve(desk.cwd, path))) throw new InputError(`There is no ${path}.`);
    return resolve(desk.cwd, path);
  });
  const isContinued = options.resume === true || options.from !== undefined;
  if (paths.length === 0 && !isContinued) {
    throw new UsageError(
      'Name what was handed in: archives, folders, or a folder full of them.',
      'For one: npx netsplit grade class/ --lab raft --out results/. A single one: --one alice.zip',
    );
  }
  const wanted = await roundOptions(lab, options, seeds, context);
  if (options.dryRun === true)
    return dryRun(paths, lab, wanted, await withNotedRules(options, wanted.name, context), context);

  const place = placeOf(options, desk.cwd);
  if ('url' in place && options.round === undefined) {
    throw new UsageError(
      'A database may hold many rounds: name this one.',
      'For one: --round raft-2026-autumn',
    );
  }
  if (!('url' in place) && options.jobs === 0) {
    throw new UsageError('--jobs 0 needs --database.', 'To grade here: --jobs 1 or more');
  }
  const out = resolve(desk.cwd, options.out ?? 'results');
  // Finds mistakes in these files before hours of grading, not after.
  await readRules(await withNotedRules({ ...options, out }, wanted.name, context), context);
  if (options.unsafeNoJail !== true && options.jobs !== 0) await expectJail(options.languages);
  const grader = await import('@netsplit/grader');
  terminal.status('opening the class');
  const store = await grader.openClass(place, {
    mustExist: isContinued,
    onUpgrade: () => terminal.aside(UPGRADED),
  });
  const { signal, release } = untilStopped();
  try {
    const rounds = await store.rounds();
    // Without hand-ins, a new round would give every student 0.
    if (paths.length === 0 && options.from === undefined) roundNamed(wanted.name, rounds);
    const carried =
      options.from === undefined ? {} : await carriedOptions(store, options.from, wanted, out);
    const { from } = carried;
    await expectLanguages(
      options.languages === undefined ? from?.settings.languages : undefined,
      options,
    );
    const earlier = rounds.find(({ round }) => round.name === wanted.name);
    const server = options.database && withoutPassword(options.database);
    if (server !== undefined) expectSameRound(out, wanted.name, earlier, server);
    const trials: Trial[] = [];
    const round = await grader.openRound(store, {
      ...wanted,
      ...carried,
      isUntried: options.trial === false,
      signal,
      onTrial: (trial) => {
        trials.push(trial);
        terminal.status(`trying seeds on the lab’s own solution: ${trials.length}`);
      },
    });
    if (from !== undefined)
      await sayCarriedOver(
        store,
        round,
        from,
        { ...options, out, labTests: wanted.tests.length },
        context,
      );
    const given = await withRoundRules({ ...options, out }, store, round, context);
    const rules = isContinued ? await asInLastReports(given, round, context) : given;
    const handIns = await store.handIns(round);
    warnOfSuccessor(round, rounds, context);
    warnOfOtherRound(round, rounds, paths.length > 0 ? handIns.length : 0, out, context);
    if (earlier === undefined && from === undefined)
      await warnOfLeftBehind(store, round, lastRoundIn(out), context);
    await noteLatestRound(out, store, round);
    noteRound(out, round, server);
    announce(round, await areSeedsTold(store, round), context);
    const failed = failedBySolution(round, trials);
    warnOf(failed, round, { ...options, out }, context);
    const progress = new ClassProgress(terminal);
    // Progress names students; these handed in before this command began.
    progress.remember(handIns);
    const began = performance.now();
    const before = await store.verdicts(round);
    const graded = await grader.gradeClass({
      store,
      round,
      paths,
      labDir: lab.dir,
      workTitles: workTitles(desk.catalogue()),
      variant: desk.handoutOf(lab)?.variant,
      variantKey: desk.handoutOf(lab)?.variantKey,
      jobs: options.jobs ?? availableParallelism(),
      signal,
      onEvent: (event) => progress.show(event),
    });
    terminal.clearStatus();
    const replaced = replacedVerdicts(before, await store.verdicts(round));
    sayReplaced(replaced, handIns, terminal);
    const verdicts = await grader.writeResults(store, round, out);
    // Ctrl-C also ends the processes that compile modules on loading, so an interrupted grading writes no
    // reports.
    if (!signal.aborted) {
      await grader.expectWholeIntake(store, round);
      const { book, folder, received, followUps } = await writeRoundReports(
        store,
        round,
        rules,
        context,
      );
      saySummary(book, folder, context);
      sayFollowUps(followUps, book, folder, context);
      await sayFilesOfLeft(book, store, round, context);
      sayWaitingFiles(received, rules, context);
      sayOldAnonymous(rules, context);
      if (options.resume === true) await warnOfUnfinishedRounds(store, round, { out }, context);
    }
    const { head, entries } = await grader.checkAudit(store.database);
    return report(
      {
        round,
        failed,
        graded,
        verdicts,
        replaced,
        out,
        ms: performance.now() - began,
        head,
        entries: entries.length,
      },
      options,
      context,
    );
  } catch (error) {
    if (!signal.aborted || error !== signal.reason) throw error;
    terminal.clearStatus();
    terminal.aside('Stopped before the round had its seeds: nothing of it is kept.');
    return ExitCode.interrupted;
  } finally {
    release();
    await store.close();
  }
}

async function roundOptions(
  lab: Lab,
  { round, hidden, runs, tests, stories, exam, unsafeNoJail, languages }: ClassOptions,
  seeds: number | readonly number[] | undefined,
  { desk }: Context,
): Promise<RoundOptions> {
  if (seeds === 0) throw new UsageError('A round needs a seed at least.', 'For one: --seeds 3');
  const all = await loadTests(lab);
  const hint = hidden && 'Name only tests of the lab: all hidden tests run.';
  return {
    name: round ?? lab.name,
    lab: lab.name,
    labDir: lab.dir,
    isOutside: !isOfCourse(lab, desk),
    tests: all,
    only: tests === undefined ? undefined : chosen(all, tests, hint).map(({ id }) => id),
    hidden: hidden === undefined ? undefined : resolve(desk.cwd, hidden),
    seeds,
    runs,
    isExam: exam,
    stories,
    languages,
    host: unsafeNoJail === true ? 'direct' : 'jail',
  };
}

/** @throws {UsageError} if the languages of an earlier round cannot be graded with these options */
async function expectLanguages(
  languages: readonly Language[] | undefined,
  { unsafeNoJail, jobs, from }: ClassOptions,
): Promise<void> {
  if (languages === undefined) return;
  if (unsafeNoJail === true)
    throw new UsageError(
      `Round ${from} accepts ${languages.join(', ')}, and programs are graded only in the jail.`,
    );
  if (jobs !== 0) await expectJail(languages);
}

/** Warns if a folder gets another round than it had, or new hand-ins join a round that was graded into another folder. */
function warnOfOtherRound(
  { round: { name, startedAt } }: KeptRound,
  rounds: readonly KeptRound[],
  joined: number,
  out: string,
  { terminal }: Context,
): void {
  const before = lastRoundIn(out);
  const warn = (text: string): void => terminal.aside(terminal.asideColours.yellow(text));
  if (before === undefined && joined > 0) {
    warn(
      `These hand-ins join the round ${name} of ${startedAt.slice(0, 10)}, which has ${joined} already. Another class needs its own --round.`,
    );
  }
  if (before === undefined || before === name) return;
  const isKept = rounds.some(({ round }) => round.name === before);
  warn(
    `This round replaces the verdicts and any reports of round ${before} in this folder. ${isKept ? 'The class keeps both: grade report --round writes the reports of either.' : 'This database does not have that round.'}`,
  );
}

/** Prints the commitment to the seeds before the grading begins. */
function announce({ round, commitment }: KeptRound, isTold: boolean, { terminal }: Context): void {
  const { dim, yellow } = terminal.colours;
  terminal.say(
    `Round ${round.name}: ${count(round.tests.length, 'test')} of ${round.lab}, ${count(round.seeds.length, 'seed')}`,
  );
  terminal.say(
    isTold
      ? yellow(
          'grade seeds has printed the seeds of this round. If students know them, new code may be made to fit them.',
        )
      : dim(`The seeds are bound to ${commitment}: publish that now, the seeds afterwards.`),
  );
}

async function areSeedsTold(store: ClassStore, { round, settings }: KeptRound): Promise<boolean> {
  const from = settings.from === undefined ? undefined : await store.round(settings.from);
  const hasItsSeeds =
    from?.round.seeds.join() === round.seeds.join() && from.round.startedAt < round.startedAt;
  if (hasItsSeeds && (await areSeedsTold(store, from))) return true;
  const { checkAudit } = await import('@netsplit/grader');
  const { entries } = await checkAudit(store.database);
  // A deleted round may have had the same name.
  const last = entries.findLast(
    ({ entry }) => entry.round === round.name && ['round-began', 'seeds-told'].includes(entry.what),
  );
  return last?.entry.what === 'seeds-told';
}

/** For each test that the lab's own solution fails: with how many seeds of the round. */
function failedBySolution(
  { round: { seeds } }: KeptRound,
  trials: readonly Trial[],
): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { seed, failed } of trials) {
    if (!seeds.includes(seed)) continue;
    for (const id of failed) counts[id] = (counts[id] ?? 0) + 1;
  }
  return counts;
}

/**
 * Warns of tests that the lab's own solution fails. Does not name the seeds, which are secret during the
 * round.
 */
function warnOf(
  failed: Readonly<Record<string, number>>,
  { round: { seeds, runs } }: KeptRound,
  options: PlaceOptions,
  context: Context,
): void {
  const { terminal } = context;
  const [first] = Object.keys(failed);
  if (first === undefined || terminal.json) return;
  const counts = Object.entries(failed).map(([id, count]) => `${id} with ${count}`);
  const { yellow } = terminal.asideColours;
  terminal.aside(
    yellow(
      `The lab’s own solution fails with seeds of this round: ${counts.join(', ')} of ${seeds.length}. Nobody could do better.`,
    ),
  );
  terminal.aside(
    `Is a hidden test wrong, or are ${runs} cases a property too few (--runs)? Begin another round with --round and --from, or credit everybody: ${classCommand(`void ${first} --why "wrong test"`, options, context)}`,
  );
}

interface Ended {
  readonly round: KeptRound;
  /** The tests that the lab's own solution fails, with the number of seeds. */
  readonly failed: Readonly<Record<string, number>>;
  readonly graded: GradedClass;
  readonly verdicts: readonly StudentVerdict[];
  /** The verdicts that a stopped regrade had still to replace. */
  readonly replaced: readonly Replaced[];
  readonly out: string;
  readonly ms: number;
  readonly head: string;
  readonly entries: number;
}

function report(ended: Ended, place: PlaceOptions, context: Context): ExitCode {
  const { terminal, desk } = context;
  const { round, failed, graded, verdicts, out, ms, head, entries } = ended;
  const options = { ...place, out };
  const { handIns, progress, isWhole } = graded;
  const refused = handIns.filter(({ submission }) => submission === '');
  const errors = [
    ...new Set(verdicts.filter(({ status }) => status === 'error').map(({ student }) => student)),
  ];
  const students = new Set(handIns.map(({ student }) => student)).size;
  const { bold, dim, yellow } = terminal.colours;
  terminal.say();
  terminal.say(
    bold(
      isWhole
        ? `All of ${handIns.length} hand-ins are graded`
        : `Stopped: ${progress.finished} of ${progress.gradings} submissions are graded`,
    ) + dim(` (${formatDuration(ms)})`),
  );
  if (refused.length > 0) terminal.say(`Hand-ins that could not be read: ${refused.length}`);
  if (errors.length > 0) {
    terminal.say(
      yellow(`The grader itself failed on ${errors.length}: ${errors.slice(0, 5).join(', ')}.`),
    );
    terminal.say(`To grade them again: ${classCommand('regrade --errors', options, context)}`);
  }
  terminal.say(dim(`Verdicts: ${desk.shown(join(out, 'verdicts.jsonl'))}`));
  terminal.say(dim(`Audit log: ${entries} entries, the last is ${head}`));
  if (!isWhole) {
    terminal.say(
      'The same command goes on from here, and repeats nothing; reports come at the end.',
    );
  }
  terminal.answer({
    round: round.round.name,
    commitment: round.commitment,
    failedBySolution: failed,
    isWhole,
    students,
    handIns: handIns.length,
    submissions: progress.gradings,
    graded: progress.finished,
    refused: refused.map(({ student, attempt, problem }) => ({ student, attempt, problem })),
    errors,
    differences: replacedAsData(ended.replaced),
    verdicts: join(out, 'verdicts.jsonl'),
    audit: { entries, head },
    ms: Math.round(ms),
  });
  if (!isWhole) return ExitCode.interrupted;
  return errors.length > 0 ? ExitCode.machine : ExitCode.ok;
}
