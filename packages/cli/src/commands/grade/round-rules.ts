// The rubric and the times in the results belong to the folder's latest round. Each round keeps copies of those that its last
// reports had, and reads the copies once a later round has begun.

import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readText } from '@netsplit/course';
import { writeWhole } from '@netsplit/course/durable';
import type { ClassStore, KeptRound, Student } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { rosterFor, type Rules, ruleFiles, type RulesOptions, TIMES_FILES } from './gradebook.ts';
import { latestRoundIn, notedLatestRound, noteLatestRound, orderedAt } from './results-folder.ts';

const RUBRIC = 'rubric.json';
export const SCORES = 'scores.jsonl';
/** The copy of a round without a rubric. So each round that has copies has this file. */
const NO_RUBRIC = Buffer.from('{ "netsplitRubric": 1 }\n');

/** The folder of a round's copies. */
export async function copiesOf(
  { round }: { readonly round: { readonly name: string } },
  out: string,
): Promise<string> {
  const { folderName } = await import('@netsplit/grader');
  return join(out, 'rounds', folderName(round.name, 'round'));
}

/** Gives a new round the copies and kept scores of the round that it begins from. */
export async function inheritCopies(round: KeptRound, from: KeptRound, out: string): Promise<void> {
  const [source, target] = [await copiesOf(from, out), await copiesOf(round, out)];
  for (const name of [...TIMES_FILES, SCORES, RUBRIC]) {
    if (existsSync(join(source, name)))
      writeWhole(join(target, name), readFileSync(join(source, name)));
  }
}

/** Points the options of an earlier round to its own copies and groups. */
export async function withRoundRules<Given extends RulesOptions>(
  options: Given,
  store: ClassStore,
  round: KeptRound,
  { desk }: Context,
): Promise<Given> {
  if (options.out === undefined) return options;
  const out = resolve(desk.cwd, options.out);
  const latest = await latestRoundIn(out, store, round);
  if (latest.startedAt <= orderedAt(round)) return options;
  const copies = await copiesOf(round, out);
  const hasCopies = existsSync(join(copies, RUBRIC));
  const { groupsOfRound } = await import('@netsplit/grader');
  const regroup = await groupsOfRound(store, round);
  return { ...options, laterRound: latest.name, regroup, ...(hasCopies && { rulesIn: copies }) };
}

/** The same by the folder alone, for the checks before the class is opened. */
export async function withNotedRules<Given extends RulesOptions>(
  options: Given,
  name: string,
  { desk }: Context,
): Promise<Given> {
  if (options.out === undefined) return options;
  const out = resolve(desk.cwd, options.out);
  const copies = await copiesOf({ round: { name } }, out);
  const isEarlier = (notedLatestRound(out) ?? name) !== name && existsSync(join(copies, RUBRIC));
  return isEarlier ? { ...options, rulesIn: copies } : options;
}

/** Says which files an earlier round reads, and warns if a new round reads those of the round before it. */
export async function sayRoundRules(
  options: RulesOptions,
  rules: Rules,
  store: ClassStore,
  round: KeptRound,
  context: Context,
): Promise<void> {
  const { desk, terminal } = context;
  if (options.out === undefined) return;
  const warn = (text: string): void => terminal.noticeOnce(terminal.asideColours.yellow(text));
  const out = resolve(desk.cwd, options.out);
  const copies = await copiesOf(round, out);
  const { laterRound, rulesIn } = options;
  const { name } = round.round;
  const usual = (['rubric', 'times'] as const).filter((option) => options[option] === undefined);
  const files = ruleFiles(options, desk.cwd);
  const read = usual.filter((option) => files[option] !== undefined);
  if (laterRound === undefined) {
    const regrouped = await withNewPartners(rules.roster ?? [], store, round);
    if (regrouped.length > 0)
      warn(
        `roster.csv has moved ${fewIds(regrouped)} to other groups, and the scores of round ${name} follow. If those groups are for the next assignment, put the old ones back until its round has begun.`,
      );
    if (existsSync(join(copies, RUBRIC)) || round.settings.from !== undefined) return;
    const before = (await store.rounds()).findLast(({ id }) => id < round.id);
    if (before === undefined) return;
    const theirs = await copiesOf(before, out);
    const same = read.filter((option) => isCopy(files[option], join(theirs, NAMES[option])));
    if (same.length === 0) return;
    return warn(
      `Round ${name} reads the same ${listOf(same)} as round ${before.round.name}. For another assignment, replace ${same.length === 1 ? 'that file' : 'them'} in the results: the earlier round has its own copies.`,
    );
  }
  if (rulesIn !== undefined && usual.length > 0) {
    const isKept = (await store.rounds()).some((one) => one.round.name === laterRound);
    warn(
      `Round ${name} reads ${listOf(usual)} from ${desk.shown(rulesIn)}: change ${usual.length === 1 ? 'it' : 'them'} there. The files in ${desk.shown(out)} are those of the later round ${laterRound}${isKept ? '' : ', which is deleted'}.`,
    );
  } else if (read.length > 0) {
    warn(
      `Round ${name} has no copies of its rules, so it reads ${listOf(read)} in the results, which may be those of round ${laterRound}. To correct that, use --rubric and --times.`,
    );
  }
  const today = await rosterFor({ ...options, regroup: undefined }, context);
  const moved = (today ?? []).filter(({ group }, at) => group !== rules.roster?.[at]?.group);
  if (moved.length > 0)
    warn(
      `Round ${name} keeps its own groups. roster.csv has other groups for ${fewIds(moved)}: to use those, name it with --roster.`,
    );
  const hasTerms = rules.roster?.some(
    ({ extension, lateDaysUsed = 0 }) => extension !== undefined || lateDaysUsed > 0,
  );
  if (hasTerms === true && options.roster === undefined && rules.rubric.dueAt !== undefined)
    warn(
      `The extensions and late days in roster.csv count in round ${name}, too. If they are for another assignment, name this one's roster with --roster.`,
    );
}

/** The students who have left their group since the round last read the roster. A group that only has a new name keeps its members. */
async function withNewPartners(
  roster: readonly Student[],
  store: ClassStore,
  round: KeptRound,
): Promise<readonly Student[]> {
  const { groupsOfRound } = await import('@netsplit/grader');
  const before = (await groupsOfRound(store, round))(roster);
  return roster.filter(({ group }, at) => {
    const earlier = before[at]?.group;
    if (earlier === undefined || earlier === group) return false;
    const isPartner = (one: Student): boolean => group !== undefined && one.group === group;
    return roster.some(
      (one, other) => other !== at && isPartner(one) !== (before[other]?.group === earlier),
    );
  });
}

/** For a command that writes the reports by the way: warns that it also applies changes of the rules. */
export async function sayChangedRules(
  options: RulesOptions,
  round: KeptRound,
  { desk, terminal }: Context,
): Promise<void> {
  if (options.out === undefined || options.rulesIn !== undefined) return;
  const copies = await copiesOf(round, resolve(desk.cwd, options.out));
  if (!existsSync(join(copies, RUBRIC))) return;
  const files = ruleFiles(options, desk.cwd);
  for (const option of ['rubric', 'times'] as const) {
    const file = files[option];
    if (file === undefined || isCopy(file, join(copies, copyName(option, file)))) continue;
    terminal.aside(
      terminal.asideColours.yellow(
        `${desk.shown(file)} has changed since the last reports of round ${round.round.name}, and the next ones follow it. They also replace its copy in ${desk.shown(copies)}`,
      ),
    );
  }
}

/** Copies the rubric and the times that a round's reports were just written with. */
export async function keepRoundRules(
  options: RulesOptions,
  store: ClassStore,
  round: KeptRound,
  { desk, terminal }: Context,
): Promise<void> {
  if (options.out === undefined) return;
  const out = resolve(desk.cwd, options.out);
  await noteLatestRound(out, store, round);
  const copies = await copiesOf(round, out);
  const { rubric, times } = ruleFiles(options, desk.cwd);
  const wanted = new Map<string, Buffer>();
  if (times !== undefined) wanted.set(copyName('times', times), readFileSync(times));
  wanted.set(RUBRIC, rubric === undefined ? NO_RUBRIC : readFileSync(rubric));
  for (const name of [...TIMES_FILES, RUBRIC]) {
    const [copy, content] = [join(copies, name), wanted.get(name)];
    if (existsSync(copy)) {
      if (content?.equals(readFileSync(copy)) === true) continue;
      // The copy of an earlier round may be the only one.
      if (options.rulesIn !== undefined) {
        const aside = freeName(copies, name);
        renameSync(copy, aside);
        terminal.aside(
          `Round ${round.round.name} keeps the file that you named. Its earlier ${name} is now ${desk.shown(aside)}`,
        );
      } else if (name === RUBRIC && hasOtherDueDate(copy, rubric)) {
        const aside = freeName(copies, name);
        renameSync(copy, aside);
        terminal.aside(
          terminal.asideColours.yellow(
            `The due date of round ${round.round.name} has changed since its last reports. If the rubric and the times are those of the next assignment, put the old ones back. The earlier rubric is ${desk.shown(aside)}`,
          ),
        );
      }
    }
    if (content === undefined) rmSync(copy, { force: true });
    else writeWhole(copy, content);
  }
}

/** A later due date only raises scores, and reports name only those that fall. */
function hasOtherDueDate(copy: string, rubric: string | undefined): boolean {
  const dueAt = (file: string): string | undefined =>
    /"dueAt"\s*:\s*"([^"]*)"/.exec(readText(file))?.[1];
  const before = dueAt(copy);
  return before !== undefined && (rubric === undefined || dueAt(rubric) !== before);
}

/** The tables of times that an earlier round has put aside. */
export function replacedTimes({ rulesIn }: RulesOptions): readonly string[] {
  if (rulesIn === undefined) return [];
  const names = readdirSync(rulesIn).filter((name) => /^before-\d+-times\./.test(name));
  return names.map((name) => join(rulesIn, name));
}

const NAMES = { rubric: RUBRIC, times: TIMES_FILES[0] } as const;

const MOST_IDS = 6;

function fewIds(students: readonly Student[]): string {
  const ids = students.slice(0, MOST_IDS).map(({ id }) => id);
  const more = students.length - ids.length;
  return `${ids.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

const listOf = (options: readonly (keyof typeof NAMES)[]): string =>
  options.map((option) => NAMES[option]).join(' and ');

/** The end of its name decides how a file of times is read. */
function copyName(option: keyof typeof NAMES, file: string): string {
  return option === 'times' && /\.ya?ml$/i.test(file) ? TIMES_FILES[1] : NAMES[option];
}

function isCopy(file: string | undefined, copy: string): boolean {
  if (file === undefined || !existsSync(file) || !existsSync(copy)) return false;
  return readFileSync(file).equals(readFileSync(copy));
}

function freeName(folder: string, name: string): string {
  for (let number = 1; ; number++) {
    const file = join(folder, `before-${number}-${name}`);
    if (!existsSync(file)) return file;
  }
}
