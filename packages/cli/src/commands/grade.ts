import { isLanguage, type Language, LANGUAGE_NAMES } from '@netsplit/languages/language';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { wholeNumber } from '../terminal/number-option.ts';
import { UsageError } from '../errors.ts';
import { defineAudit } from './grade/audit.ts';
import { type ClassOptions, gradeTheClass } from './grade/class.ts';
import { defineComment } from './grade/comment.ts';
import { defineForget } from './grade/forget.ts';
import { FORMATS } from './grade/format.ts';
import { gradeOne, type OneOptions } from './grade/one-submission.ts';
import { defineOverride } from './grade/override.ts';
import { defineRegrade } from './grade/regrade.ts';
import { defineReport } from './grade/report.ts';
import { defineSeeds } from './grade/seeds.ts';
import { defineSimilar } from './grade/similar.ts';
import { defineVoid } from './grade/void.ts';
import { defineWithdraw } from './grade/withdraw.ts';
import { defineWorker } from './grade/worker.ts';

type GradeOptions = Omit<OneOptions, 'one' | 'seeds'> &
  ClassOptions & { readonly one?: string; readonly seeds?: Seeds };

/** The value of `--seeds`. A single `5` draws five seeds for a class, but is the seed itself with `--one`. */
interface Seeds {
  readonly isList: boolean;
  readonly numbers: readonly number[];
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('[submissions...]', 'a platform’s download, archives, or folders')
    .option('--lab <lab>', 'the lab: its name, or its folder')
    .option(
      '--out <folder>',
      'folder that keeps the class and its results (with --database, the default is results)',
    )
    .option(
      '--one <submission>',
      'grade one submission and keep nothing: a zip, a tar, or a folder',
    )
    .option('--hidden <folder>', 'hidden tests: index.ts exports `tests`, like a lab’s tests/')
    .option(
      '--seeds <n | list>',
      'number of seeds to draw (default 3), or a list: 17,23. With --one: a list (default 1)',
      seedsOf,
    )
    .option(
      '--runs <n>',
      'cases that a property draws (default 100)',
      wholeNumber('--runs', 1, 100_000),
    )
    .option(
      '--tests <list>',
      'run only these tests of the lab, and the hidden ones: A1,B2',
      (text) => text.split(','),
    )
    .option(
      '--jobs <n>',
      'submissions at once (default: one for each processor); 0 leaves them to workers',
      wholeNumber('--jobs', 0, 512),
    )
    .option(
      '--stories <n>',
      'failures of each submission to report with a run to step through (default 3)',
      wholeNumber('--stories', 0, 100),
    )
    .option(
      '--rubric <file>',
      'points, due date and late policy (default: rubric.json in the results)',
    )
    .option('--roster <file>', 'the students of the class (default: roster.csv in the results)')
    .option('--times <file>', 'times of the hand-ins (default: times.csv in the results)')
    .option(
      '--languages <list>',
      'also accept programs in these languages: python,go,rust',
      languagesOf,
    )
    .option('--resume', 'continue an existing round, and refuse a mistyped class or round')
    .option(
      '--database <url>',
      'keep the class in PostgreSQL, so that workers on other machines can help',
    )
    .option('--round <name>', 'name of the round (default: the lab)')
    .option(
      '--from <round>',
      'begin the round with the hand-ins, decisions and options of this one',
    )
    .option('--exam', 'leave hints, references and diagnosis out of the reports')
    .option('--no-trial', 'do not try new seeds with the lab’s own solution first')
    .option('--dry-run', 'list what would be graded, and do nothing')
    .addOption(
      new Option(
        '--format <format>',
        'with --one: print the result in a platform’s format',
      ).choices(FORMATS),
    )
    .option('--to <file>', 'with --format: write the result to this file')
    .option('--metadata <file>', 'with --format: Gradescope’s submission_metadata.json')
    .option('--traces <folder>', 'with --one: write failure reports and traces into this folder')
    .option('--unsafe-no-jail', 'run the code with your own rights: never for strangers’ code')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit grade class/ --lab raft --out results/', 'grade a class, or continue'],
        [
          'npx netsplit grade class/ --lab raft --out results/ --dry-run',
          'list what would be graded',
        ],
        [
          'npx netsplit grade a.zip b/ --lab raft --out results/ --hidden mine/',
          'with hidden tests',
        ],
        [
          'npx netsplit grade class/ --lab raft --out results/ --json 2> events.jsonl',
          'for programs: an event in each line',
        ],
        [
          'npx netsplit grade --lab raft --out results/ --round mended --from raft',
          'again, after a test is mended',
        ],
        ['npx netsplit grade worker --database postgres://…', 'help from another machine'],
        ['npx netsplit grade seeds --out results/', 'print the seeds after the round'],
        ['npx netsplit grade report --out results/ --rubric new.json', 'compute other points'],
        ['npx netsplit grade void B4 --out results/ --why …', 'count a test for everybody'],
        ['npx netsplit grade regrade alice --out results/', 'grade a student again and compare'],
        ['npx netsplit grade audit --out results/', 'show and check the log'],
        ['npx netsplit grade --one alice.zip --lab raft --json', 'verdicts of one submission'],
        ['npx netsplit doctor --grading', 'check whether this machine can grade'],
      ),
    )
    .action(async (submissions: readonly string[], options: GradeOptions) => {
      const { one, seeds, ...rest } = options;
      if (rest.languages !== undefined && rest.unsafeNoJail === true) {
        throw new UsageError(
          '--languages and --unsafe-no-jail do not go together: programs are graded only in the jail.',
        );
      }
      if (rest.from !== undefined && one !== undefined) {
        throw new UsageError('--from needs the kept class, so it does not go with --one.');
      }
      if (one !== undefined) {
        if (submissions.length > 0) {
          throw new UsageError('--one takes a single submission.', 'For several, leave --one out.');
        }
        if (rest.dryRun === true) {
          throw new UsageError(
            '--dry-run is for a class, and --one would run the code.',
            'Leave --one out.',
          );
        }
        finish(await gradeOne({ ...rest, one, seeds: seeds?.numbers }, context));
        return;
      }
      const [first] = seeds?.numbers ?? [];
      const wanted = seeds?.isList === true ? seeds.numbers : first;
      finish(await gradeTheClass(submissions, rest, wanted, context));
    });
  for (const defineOther of [
    defineWorker,
    defineSeeds,
    defineReport,
    defineVoid,
    defineOverride,
    defineComment,
    defineWithdraw,
    defineRegrade,
    defineSimilar,
    defineAudit,
    defineForget,
  ]) {
    defineOther(command, context, finish);
  }
}

function languagesOf(text: string): readonly Language[] {
  const names = text.split(',').map((name) => name.trim());
  if (!names.every(isLanguage))
    throw new InvalidArgumentError(`--languages takes some of ${LANGUAGE_NAMES.join(',')}`);
  return LANGUAGE_NAMES.filter((language) => names.includes(language));
}

function seedsOf(text: string): Seeds {
  const numbers = text
    .replace(/,$/, '')
    .split(',')
    .map((part) => {
      const seed = Number(part);
      if (!/^\d+$/.test(part.trim()) || seed > 0xffff_ffff) {
        throw new InvalidArgumentError('--seeds takes whole numbers: 17,23');
      }
      return seed;
    });
  return { isList: text.includes(','), numbers };
}
