import { existsSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Lab } from '@netsplit/course';
import type {
  Compared,
  ComparedFile,
  FilesOfSide,
  Similar,
  SimilarPair,
  SimilarSide,
  Student,
} from '@netsplit/grader';
import { type Command, InvalidArgumentError } from 'commander';
import { type Context, examples, type Finish } from '../../command.ts';
import { count } from '../../terminal/count.ts';
import { formatDuration } from '../../terminal/duration.ts';
import { ExitCode } from '../../exit-code.ts';
import { InputError, UsageError } from '../../errors.ts';
import { writeResult } from '../../workspace/write-result.ts';
import { rosterFor } from './gradebook.ts';
import { expectReplaceable, fingerprintsIn, fingerprintsOf } from './past-terms.ts';
import { type PublicCode, publicCodeOf } from './public-code.ts';

interface SimilarityOptions {
  readonly roster?: string;
  readonly lab?: string;
  readonly past?: readonly string[];
  readonly least?: number;
  readonly out?: string;
  readonly keep?: string;
  readonly term?: string;
}

/** Adds `netsplit grade similar` to `netsplit grade`. */
export function defineSimilar(grade: Command, context: Context, finish: Finish): void {
  grade
    .command('similar')
    .description('Find submissions that are alike, and show the passages side by side.')
    .argument('<folder...>', 'folders of submissions, as netsplit grade takes them')
    .option('--lab <lab>', 'the lab that they are solutions of')
    .option('--roster <file>', 'the students and their teams: members of a team are not paired')
    .option(
      '--past <path...>',
      'past terms: a folder or archive of submissions for each, files that --keep made, or a folder of such files',
    )
    .option(
      '--least <percent>',
      'list pairs of which at least one has so much in common (default 50, or 25 with a long passage)',
      shareOf,
    )
    .option('--out <file>', 'a page with the passages side by side (default similar.html)')
    .option('--keep <file>', 'keep this term’s fingerprints, for --past of later terms: no code')
    .option('--term <name>', 'what to call this term in --keep (default: the folder’s name)')
    .option('--json', 'print one JSON document and nothing else')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit grade similar handed-in/ --lab raft', 'the class among itself'],
        ['npx netsplit grade similar handed-in/ --lab raft --past 2025/', 'and with last year'],
        [
          'npx netsplit grade similar handed-in/ --lab raft --keep 2026.jsonl',
          'fingerprints to keep when the code is deleted',
        ],
      ),
    )
    .action(async (folders: readonly string[], _: unknown, command: Command) =>
      // `grade` has options of the same names, and the values may be stored there.
      finish(await similar(folders, command.optsWithGlobals<SimilarityOptions>(), context)),
    );
}

async function similar(
  folders: readonly string[],
  options: SimilarityOptions,
  context: Context,
): Promise<ExitCode> {
  const { desk, terminal } = context;
  if (options.lab === undefined) throw new UsageError('Name the lab.', 'For one: --lab raft');
  const lab = desk.lab(options.lab);
  const { commonCodeNote, findSimilar, fingerprintsText, similarPage } =
    await import('@netsplit/grader');
  const began = performance.now();
  const code = await publicCodeOf(lab);
  // `--out` names a page here, and no folder with rules.
  const roster = await rosterFor({ ...options, out: undefined }, context, (note) =>
    terminal.aside(note),
  );
  const collected = new Collected(lab, code, (words) => terminal.status(words));
  const inCwd = (path: string): string => resolve(desk.cwd, path);
  if (options.keep !== undefined && options.past?.map(inCwd).includes(inCwd(options.keep))) {
    throw new UsageError(
      `--keep would overwrite the past term in ${options.keep}.`,
      'Give each term a file of its own.',
    );
  }
  if (/\.jsonl$/i.test(options.out ?? '')) {
    throw new UsageError('--out names a page, not a file of fingerprints.', 'For those: --keep');
  }
  const submissions = await collected.folders(folders.map(inCwd), undefined, roster);
  if (options.keep !== undefined)
    await expectReplaceable(inCwd(options.keep), lab.name, submissions, options.term);
  const past: Compared[] = [];
  for (const path of options.past ?? [])
    past.push(...(await collected.past(inCwd(path), (note) => terminal.aside(note))));
  terminal.status('comparing');
  const found = findSimilar({
    lab: lab.name,
    submissions,
    past: withPresentAuthors(past, submissions),
    ...code.references,
    ...(options.least === undefined ? {} : { leastShare: options.least }),
  });
  terminal.clearStatus();
  for (const { path, why } of collected.refused) terminal.aside(`${desk.shown(path)}: ${why}`);
  const page = inCwd(options.out ?? 'similar.html');
  writeResult(page, similarPage(found, collected.filesOf));
  if (options.keep !== undefined) {
    const term = options.term ?? basename(inCwd(folders[0] ?? '.'));
    writeResult(inCwd(options.keep), fingerprintsText(lab.name, term, submissions));
  }
  say(found, terminal);
  const common = commonCodeNote(found.mostlyCommon);
  if (common !== undefined) terminal.say(terminal.colours.yellow(common));
  terminal.say(
    `\n${desk.shown(page)} has the passages side by side. (${formatDuration(performance.now() - began)})`,
  );
  if (options.keep !== undefined)
    terminal.say(`${options.keep} has the fingerprints of this term.`);
  terminal.answer({ ...found, page, refused: collected.refused });
  return ExitCode.ok;
}

/** The roster gives a student of this class another author than a past term, which has only the name. */
function withPresentAuthors(
  past: readonly Compared[],
  present: readonly Compared[],
): readonly Compared[] {
  const authors = new Map(present.map(({ student, group }) => [student, group]));
  return past.map((one) => {
    const group = authors.get(one.group ?? one.student);
    return group === undefined ? one : { ...one, group };
  });
}

/** Reads submissions, and keeps their files for the page. */
class Collected {
  readonly refused: { readonly path: string; readonly why: string }[] = [];
  readonly #lab: Lab;
  readonly #code: PublicCode;
  readonly #status: (words: string) => void;
  readonly #files = new Map<string, readonly ComparedFile[]>();

  constructor(lab: Lab, code: PublicCode, status: (words: string) => void) {
    this.#lab = lab;
    this.#code = code;
    this.#status = status;
  }

  readonly filesOf: FilesOfSide = (side) =>
    side.from === 'reference' ? this.#code.solutionOf(side) : this.#files.get(keyOf(side));

  async past(path: string, onNote: (note: string) => void): Promise<readonly Compared[]> {
    if (!existsSync(path)) throw new InputError(`There is no ${path}.`);
    const { name } = this.#lab;
    const isFolder = statSync(path).isDirectory();
    if (!isFolder && !/\.(zip|tar|tgz|tar\.gz)$/i.test(path))
      return fingerprintsOf(path, name, onNote);
    const found = [
      ...(await this.folders([path], basename(path))),
      ...(isFolder ? await fingerprintsIn(path, name, onNote) : []),
    ];
    if (found.length === 0)
      onNote(
        `${path} has no submission and no fingerprints of ${name}. Give --past the folder or archive of each term itself.`,
      );
    return found;
  }

  /** @param pastTerm undefined for this class */
  async folders(
    folders: readonly string[],
    pastTerm: string | undefined,
    roster: readonly Student[] = [],
  ): Promise<readonly Compared[]> {
    const missing = folders.find((folder) => !existsSync(folder));
    if (missing !== undefined) throw new InputError(`There is no ${missing}.`);
    const { attribute, findClass, IntakeRefused, takeIn } = await import('@netsplit/grader');
    const from = pastTerm === undefined ? 'class' : 'past';
    const term = pastTerm === undefined ? {} : { term: pastTerm };
    const found = await findClass(folders, this.#lab.name);
    const { parties } = attribute(
      found.submissions.map(({ name, who, path }) => ({
        student: name,
        who,
        path,
        attempt: 1,
        submission: '',
      })),
      roster,
    );
    // A team goes by its first member: next term, another team may have its name.
    const authors = new Map(
      parties.flatMap(({ members, handIns }) =>
        handIns.map(({ path }) => [path, members[0]?.id] as const),
      ),
    );
    const compared: Compared[] = [];
    // Code that several students handed in together is no copy.
    const together = new Map<string, (typeof found.submissions)[number]>();
    for (const one of found.submissions) {
      const before = together.get(one.path);
      const name = before === undefined ? one.name : `${before.name}, ${one.name}`;
      together.set(one.path, { ...one, name });
    }
    const all = [...together.values()];
    for (const [at, one] of all.entries()) {
      const { path, name, pieces } = one;
      const theirs = all.filter((other) => other.name === name);
      const student = one === theirs.at(-1) ? name : `${name} (hand-in ${theirs.indexOf(one) + 1})`;
      const group = authors.get(path) ?? name;
      this.#status(`reading ${at + 1} of ${together.size}`);
      try {
        const { files } = await takeIn(pieces ?? path, this.#lab.name);
        this.#files.set(keyOf({ student, from, ...term }), files);
        compared.push({ student, group, ...term, print: await this.#code.printOf(files) });
      } catch (error) {
        if (!(error instanceof IntakeRefused)) throw error;
        this.refused.push({ path, why: error.message });
      }
    }
    found.close();
    return compared;
  }
}

function keyOf({ student, from, term }: Omit<SimilarSide, 'share'>): string {
  return JSON.stringify([from, term ?? '', student]);
}

const MOST_SAID = 20;

function say({ pairs, partial, ...found }: Similar, terminal: Context['terminal']): void {
  const { bold, dim, yellow } = terminal.colours;
  const past = found.past === 0 ? '' : `, ${found.past} of past terms`;
  const alike = `${count(pairs.length, 'pair')} ${pairs.length === 1 ? 'is' : 'are'} alike`;
  terminal.say(bold(`${count(found.class, 'submission')}${past}: ${alike}`));
  for (const pair of pairs.slice(0, MOST_SAID)) terminal.say(`  ${line(pair)}`);
  const more = pairs.length + found.leftOff - MOST_SAID;
  if (more > 0) terminal.say(dim(`  … and ${more} more`));
  for (const { student, file } of partial) {
    terminal.say(yellow(`${student}: not all of ${file} could be read. Look at it yourself.`));
  }
}

function line({ one, other, passages }: SimilarPair): string {
  const whose =
    other.from === 'reference'
      ? `the lab’s ${other.student || 'own'} solution`
      : `${other.student}${other.term === undefined ? '' : ` (${other.term})`}`;
  const [longest] = passages;
  const where =
    longest === undefined
      ? ''
      : `: ${longest.one.file}:${longest.one.from}–${longest.one.to} is ${longest.other.file}:${longest.other.from}–${longest.other.to}`;
  return `${one.student} ${percent(one.share)}, ${whose} ${percent(other.share)}${where}`;
}

function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}

function shareOf(text: string): number {
  const percents = Number(text);
  if (!/^\d+$/.test(text) || percents > 100) {
    throw new InvalidArgumentError('--least takes a whole number of percents: 25');
  }
  return percents / 100;
}
