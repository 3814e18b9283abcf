import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { workTitles } from '@netsplit/course';
import { writeWhole } from '@netsplit/course/durable';
import type { ClassStore, Gradebook, KeptRound } from '@netsplit/grader';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { UsageError } from '../../errors.ts';
import { gradebookFor, readRules, type Rules, type RulesOptions, titlesOf } from './gradebook.ts';
import { optionsOf, type PlaceOptions, withRound } from './chosen-class.ts';
import { reportCommand } from './class-command.ts';
import { sayFollowUps } from './follow-ups.ts';
import { assignmentOf, rememberOptions, withLastFiles } from './last-report.ts';
import { sayFilesOfLeft } from './left-students.ts';
import { sayReportChanges } from './report-changes.ts';
import { lastRoundIn } from './results-folder.ts';
import { labOfRound } from './round-lab.ts';
import { keepRoundRules, sayChangedRules, sayRoundRules } from './round-rules.ts';
import { scoresFileOf } from './round-scores.ts';
import { similarPairs } from './similar-pairs.ts';
import { failureStories } from './stories.ts';
import { warnOfUnfinishedRegrade } from './unfinished.ts';
import { warnOfUnused } from '../../terminal/unused-options.ts';
import { timeWarnings } from './time-warnings.ts';
import { sayWaitingFiles, writeHandInTables } from './hand-in-tables.ts';
import { namedStudents, storeNamedStudents } from './named-students.ts';

interface ReportOptions extends PlaceOptions, RulesOptions {
  readonly to?: string;
  readonly assignment?: string;
  readonly anonymous?: boolean;
  readonly secret?: string;
  readonly similar?: boolean;
  /** The id of a student whose data has just been deleted. `whose.csv` may still name that student. */
  readonly forgotten?: string;
  /** All names of that student, which `whose.csv` may still have. */
  readonly forgottenNames?: readonly string[];
}

/** The file in the results that pseudonyms are made with, unless another is named. */
const SECRET = 'pseudonyms.secret';

export function defineReport(command: Command, context: Context, finish: Finish): void {
  command
    .command('report')
    .description('Compute points from the verdicts and write the reports. Runs no code.')
    .option('--to <folder>', 'where the reports go (default: reports/ in the results)')
    .option(
      '--assignment <name>',
      'the name of the assignment in Canvas and Moodle (default: the last one given, or the round)',
    )
    .option('--anonymous', 'write reports without names into anonymous/')
    .option(
      '--secret <file>',
      'the secret behind the pseudonyms (default: pseudonyms.secret in the results)',
    )
    .option('--no-similar', 'leave out the comparison of similar submissions')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit grade report --out results/', 'with rubric.json and roster.csv from there'],
        ['npx netsplit grade report --out results/ --rubric new.json', 'other points, at once'],
        ['npx netsplit grade report --out results/ --assignment "Raft (31415)"', 'for Canvas'],
        ['npx netsplit grade report --out results/ --anonymous', 'to show to others'],
        ['npx netsplit grade report --out results/ --lab ../leases', 'your own lab has moved'],
      ),
    )
    .action(async (_options: unknown, own: Command) =>
      finish(await report(optionsOf(own), context)),
    );
}

async function report(given: ReportOptions, context: Context): Promise<ExitCode> {
  if (given.out === undefined && given.to === undefined) {
    throw new UsageError(
      'Say where the reports go.',
      'Into the results, which have the roster and the rubric: --out results/',
    );
  }
  warnOfUnused(
    given,
    ['hidden', 'seeds', 'runs', 'tests', 'exam', 'languages', 'stories', 'from'],
    'A round keeps the options that it began with. For others, grade the class with a new --round.',
    context.terminal,
  );
  const { expectWholeIntake } = await import('@netsplit/grader');
  return withRound(given, context, async (store, round, options) => {
    await expectWholeIntake(store, round);
    const { book, folder, received, files, removed, followUps } = await writeRoundReports(
      store,
      round,
      options,
      context,
    );
    await saySummary(book, folder, context);
    sayFollowUps(followUps, book, folder, context);
    // File names may contain names of students.
    if (!book.isAnonymous) {
      await sayFilesOfLeft(book, store, round, context);
      sayWaitingFiles(received, options, context);
    }
    if (!book.isAnonymous && options.to === undefined) sayOldAnonymous(options, context);
    const { students, handedIn, waiting, scores } = book.statistics;
    context.terminal.answer({
      round: round.round.name,
      folder,
      files: files.length,
      removed: removed.length,
      followUps: followUps.map(({ student, why }) => ({ student: student.id, why })),
      students,
      handedIn,
      waiting,
      scores,
      unclaimed: book.unclaimed.map(({ handIn: { student, path }, why }) => ({
        student,
        path,
        why,
      })),
      ...(book.isAnonymous ? {} : { received }),
      unusedTimes: book.unusedTimes,
      anonymous: book.isAnonymous,
    });
    return ExitCode.ok;
  });
}

/** Adds the files of the round's last reports to the options. Finds mistakes in them before a command changes the class. */
export async function asInLastReports<Given extends RulesOptions>(
  given: Given,
  kept: KeptRound,
  context: Context,
): Promise<Given> {
  const { round } = kept;
  const options = withLastFiles(given, round.name, context);
  await sayChangedRules(options, kept, context);
  const { fitRubric } = await import('@netsplit/grader');
  const { rubricFile, rubric } = await readRules(options, context);
  if (rubricFile !== undefined) fitRubric(rubricFile, rubric, round);
  return options;
}

/** Writes the reports of a round with the current rubric, roster and times. */
export async function writeRoundReports(
  store: ClassStore,
  round: KeptRound,
  options: ReportOptions,
  context: Context,
) {
  const { desk } = context;
  const lab = labOfRound(round, options, desk);
  const {
    anonymised,
    groupFileWarnings,
    capWarnings,
    changesSinceReports,
    earlierNameWarnings,
    intakeWarning,
    rememberRoster,
    reusedIdWarnings,
    scoresToKeep,
    seenInClass,
    seenStudents,
    takeOverAnswers,
    writeReports,
  } = await import('@netsplit/grader');
  const incomplete = await intakeWarning(store, round);
  if (incomplete !== undefined)
    context.terminal.aside(context.terminal.asideColours.yellow(incomplete));
  const rules = await readRules(options, context);
  await sayRoundRules(options, rules, store, round, context);
  sayMissingRules(options, rules, store, context);
  await warnOfUnfinishedRegrade(store, round, options, context);
  if (rules.roster !== undefined) await rememberRoster(store, round, rules.roster);
  const whose = await namedStudents(store, rules.roster, options, context);
  if (options.forgotten === undefined && rules.roster !== undefined) {
    await storeNamedStudents(store, round, whose, context);
    await takeOverAnswers(store, round);
  }
  const named = await gradebookFor(store, round, rules, lab, context);
  const seen = await seenStudents(store, round);
  const isAnonymous = options.anonymous === true;
  const ofNames = isAnonymous
    ? []
    : [
        ...earlierNameWarnings(named),
        ...groupFileWarnings(named),
        ...reusedIdWarnings(named, seen, await store.decisions(round)),
      ];
  for (const warning of [...capWarnings(named), ...ofNames])
    context.terminal.say(context.terminal.colours.yellow(warning));
  if (rules.facts.length > 0) {
    await store.rememberTimes(
      round,
      [...named.students.flatMap(({ attempts }) => attempts), ...named.unclaimed].map(
        ({ handIn }) => handIn,
      ),
    );
  }
  const received = await writeHandInTables(store, round, named, whose, options, context);
  const book = isAnonymous
    ? anonymised(named, secretOf(options, desk.cwd), await seenInClass(store, round))
    : named;
  const folder =
    options.to === undefined
      ? join(resolve(desk.cwd, options.out ?? ''), isAnonymous ? 'anonymous' : 'reports')
      : resolve(desk.cwd, options.to);
  // Submitted code may name its author.
  const isCompared = options.similar !== false && !isAnonymous;
  const similar = isCompared ? await similarPairs(store, round, named, lab) : undefined;
  const assignment = assignmentOf(options, round.round.name, context);
  const isUsualFolder = !isAnonymous && options.to === undefined;
  const scores = await scoresFileOf(round, options, context);
  const changes = isAnonymous ? undefined : changesSinceReports(folder, book, scores);
  const written = await writeReports(folder, book, {
    titles: titlesOf(lab),
    acceptsPrograms: round.settings.languages !== undefined,
    ...similar,
    // The output of submitted code may name its author.
    stories: isAnonymous ? [] : await failureStories(store, round, workTitles(desk.catalogue())),
    ...(assignment === undefined ? {} : { assignment }),
  });
  if (changes !== undefined) sayReportChanges(changes, book, folder, options, context);
  if (isUsualFolder && scores !== undefined) writeWhole(scores, scoresToKeep(book, scores));
  if (isUsualFolder) {
    rememberOptions(options, round.round.name, context);
    await keepRoundRules(options, store, round, context);
  }
  return { book, folder, received, ...written };
}

/** A server has the verdicts, and only the results have the roster and the rubric. So the wrong folder gives wrong scores. */
function sayMissingRules(
  { out }: ReportOptions,
  { roster, rubricFile }: Rules,
  store: ClassStore,
  { desk, terminal }: Context,
): void {
  const missing = [
    ...(roster === undefined ? ['no roster.csv'] : []),
    ...(rubricFile === undefined ? ['no rubric.json'] : []),
  ];
  if (missing.length === 0) return;
  if (out === undefined) {
    terminal.aside('Without --out, only the files of --roster, --rubric and --times are read.');
  } else if (
    store.database.kind === 'server' &&
    lastRoundIn(resolve(desk.cwd, out)) === undefined
  ) {
    terminal.aside(
      terminal.asideColours.yellow(
        `No round was graded into ${out}, and it has ${missing.join(' and ')}. These scores may be wrong: give --out the folder of the round.`,
      ),
    );
  }
}

/** Says that anonymous reports in the results were not written again. They may need a secret that is elsewhere. */
export function sayOldAnonymous(options: ReportOptions, context: Context): void {
  const { desk, terminal } = context;
  if (options.out === undefined) return;
  const folder = resolve(desk.cwd, options.out, 'anonymous');
  if (!existsSync(folder)) return;
  const hasSecret = existsSync(resolve(desk.cwd, options.out, SECRET));
  const more = hasSecret ? '' : ', with their --secret';
  terminal.aside(
    `The reports in ${desk.shown(folder)} were not written again. To do that${more}: ${reportCommand(options, context)} --anonymous`,
  );
}

/** Reads the secret of the pseudonyms. The first call makes it, readable by its owner only. */
function secretOf({ secret, out }: ReportOptions, cwd: string): string {
  if (secret === undefined && out === undefined) {
    throw new UsageError('Say what pseudonyms are made with.', 'For one: --secret term.secret');
  }
  const file = resolve(cwd, secret ?? join(out ?? '', SECRET));
  if (!existsSync(file)) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${randomBytes(32).toString('hex')}\n`, { mode: 0o600, flag: 'wx' });
  }
  const text = readFileSync(file, 'utf8').trim();
  // An empty secret would give pseudonyms that anybody can compute.
  if (text.length < 16) {
    throw new UsageError(`${file} has less than 16 characters: too little for a secret.`);
  }
  return text;
}

/** Prints a summary of a gradebook. */
export async function saySummary(
  book: Gradebook,
  folder: string,
  { terminal, desk }: Context,
): Promise<void> {
  const { lostDecisions } = await import('@netsplit/grader');
  const { bold, dim, yellow } = terminal.colours;
  const { students, handedIn, scores } = book.statistics;
  const open = book.students.filter(({ isOpen }) => isOpen).length;
  const waiting = book.students.filter((one) => one.waiting > 0).length - open;
  const hasClosed = book.students.some(
    (one) => one.attempt === undefined && one.attempts.length > 0,
  );
  terminal.say(
    bold(`${handedIn} of ${students} students have a hand-in${hasClosed ? ' that counts' : ''}`) +
      (scores === undefined
        ? ''
        : `: scores from ${scores.least} to ${scores.most}, median ${scores.median}`),
  );
  if (waiting > 0) {
    terminal.say(yellow(`Scores that are not final, because tests wait for a verdict: ${waiting}`));
  }
  if (open > 0) {
    terminal.say(yellow(`Students without a score, because a file may be theirs: ${open}`));
  }
  for (const { name, line, why } of book.unusedTimes ?? []) {
    const where = line === undefined ? '' : ` (line ${line})`;
    terminal.say(yellow(`The time of ${name}${where} is not used: ${why}.`));
  }
  for (const warning of timeWarnings(book)) terminal.say(yellow(warning));
  for (const { warning } of lostDecisions(book)) terminal.say(yellow(warning));
  const { voided, overrides, comments } = book.rulings;
  if (book.isAnonymous && voided.size + overrides.length + comments.length > 0) {
    terminal.say(
      yellow(
        'Read the comments and reasons before you share these reports: they may keep a nickname, or a name that the class does not know.',
      ),
    );
  }
  terminal.say(`For you: ${desk.shown(join(folder, 'class.html'))}`);
  terminal.say(dim(`For each student: ${desk.shown(join(folder, 'students'))}`));
  if (!book.isAnonymous) {
    const files = ['canvas.csv', 'moodle.csv'].map((name) => desk.shown(join(folder, name)));
    terminal.say(dim(`To import: ${files.join(', ')}`));
  }
}
