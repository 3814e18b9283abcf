import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import type { RoundOptions, Trial } from '@netsplit/grader';
import { type Lab, workTitles } from '@netsplit/course';
import { withoutPassword } from '@netsplit/grader/address';
import type { Language } from '@netsplit/languages/language';
import type { Context } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { loadTests } from '../../workspace/lab-code.ts';
import { checkHiddenAwaits } from '../../workspace/missing-await.ts';
import { InputError, UsageError } from '../../errors.ts';
import { readRules, type RulesOptions } from './gradebook.ts';
import { dryRun } from './dry-run.ts';
import { carriedOptions, sayCarriedOver, warnOfLeftBehind } from './earlier-round.ts';
import { expectFittingPlace, expectRoundToResume, type GradingOptions } from './grading-checks.ts';
import { expectJail } from './jail.ts';
import { chosen } from './one-submission.ts';
import {
  announce,
  areSeedsTold,
  failedBySolution,
  report,
  warnOf,
  warnOfOtherRound,
} from './class-messages.ts';
import { openClassAt, placeOf, untilStopped, warnOfSuccessor } from './chosen-class.ts';
import { sayFollowUps } from './follow-ups.ts';
import { sayFilesOfLeft } from './left-students.ts';
import { ClassProgress } from './progress.ts';
import { asInLastReports, sayOldAnonymous, saySummary, writeRoundReports } from './report.ts';
import { expectSameRound, lastRoundIn, noteLatestRound, noteRound } from './results-folder.ts';
import { isOfCourse } from './round-lab.ts';
import { withNotedRules, withRoundRules } from './round-rules.ts';
import { replacedVerdicts, sayReplaced } from './replaced-verdicts.ts';
import { warnOfUnfinishedRounds } from './unfinished.ts';
import { sayWaitingFiles } from './hand-in-tables.ts';

export interface ClassOptions extends GradingOptions, RulesOptions {
  readonly out?: string;
  readonly lab?: string;
  readonly hidden?: string;
  readonly runs?: number;
  readonly tests?: readonly string[];
  /** How many failures of each submission the reports show. */
  readonly stories?: number;
  /** Languages that are accepted besides TypeScript. */
  readonly languages?: readonly Language[] | undefined;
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
  if (wanted.hidden !== undefined)
    await checkHiddenAwaits(wanted.hidden, wanted.host === 'jail', terminal);
  if (options.dryRun === true) return dryRun(paths, lab, wanted, options, context);

  const place = placeOf(options, desk.cwd);
  expectFittingPlace(options);
  const out = resolve(desk.cwd, options.out ?? 'results');
  // Finds mistakes in these files before hours of grading, not after.
  await readRules(await withNotedRules({ ...options, out }, wanted.name, context), context);
  if (options.unsafeNoJail !== true && options.jobs !== 0) await expectJail(options.languages);
  const grader = await import('@netsplit/grader');
  terminal.status('opening the class');
  const store = await openClassAt(place, isContinued, context);
  const { signal, release } = untilStopped();
  try {
    const rounds = await store.rounds();
    expectRoundToResume(wanted.name, rounds, paths, options);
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
      await saySummary(book, folder, context);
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
