import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type {
  ClassicMistakes,
  ClassStore,
  Gradebook,
  HandInFact,
  KeptRound,
  LabPoints,
  Rubric,
  Student,
  Titles,
  UsualDates,
} from '@netsplit/grader';
import type { Lab } from '@netsplit/course';
import type { Context } from '../../command.ts';
import { citationFrom } from '../../workspace/lab-code.ts';

/** The files that decide the points. They may change at any time. */
export interface RulesOptions {
  readonly out?: string;
  readonly rubric?: string;
  readonly roster?: string;
  readonly times?: string;
  /** The folder's latest round, if it began after this one. No flag sets it: see `round-rules.ts`. */
  readonly laterRound?: string;
  /** The folder with the rubric and the times of such an earlier round. */
  readonly rulesIn?: string;
  /** Gives the students of `roster.csv` the groups of such an earlier round. */
  readonly regroup?: (roster: readonly Student[]) => readonly Student[];
}

/** A rubric and a roster, and what they were read from. */
export interface Rules {
  readonly rubric: Rubric;
  readonly rubricFile: string | undefined;
  readonly roster: readonly Student[] | undefined;
  /** From `times.csv` only. {@link gradebookFor} adds what it finds beside the hand-ins. */
  readonly facts: readonly HandInFact[];
}

/**
 * Reads the rules that the options name, or else those in the folder of the results.
 *
 * @param dates the due date and so on, for a rubric that has none
 */
export async function readRules(
  options: RulesOptions,
  { desk, terminal }: Context,
  dates: UsualDates = {},
): Promise<Rules> {
  const { PLAIN_RUBRIC, readHandInFacts, readRoster, readRubric, withDates } =
    await import('@netsplit/grader');
  const { rubric: rubricFile, roster: rosterFile, times: timesFile } = ruleFiles(options, desk.cwd);
  const rubric =
    rubricFile === undefined ? withDates(PLAIN_RUBRIC, dates) : readRubric(rubricFile, dates);
  const tables = {
    timeZone: rubric.timeZone,
    onNote: (note: string) => {
      // The rules are read twice, before the grading and for the reports: print each note once.
      if (!noted.has(note)) terminal.aside(note);
      noted.add(note);
    },
  };
  return {
    rubric,
    rubricFile,
    roster:
      rosterFile === undefined ? undefined : inGroups(readRoster(rosterFile, tables), options),
    facts: timesFile === undefined ? [] : readHandInFacts(timesFile, tables),
  };
}

const noted = new Set<string>();

/** Reads the roster alone, to find students and groups. Its extensions are not for scores: they lack the rubric's time zone. */
export async function rosterFor(
  options: RulesOptions,
  { desk }: Context,
  onNote?: (note: string) => void,
): Promise<readonly Student[] | undefined> {
  const { readRoster } = await import('@netsplit/grader');
  const file = ruleFiles(options, desk.cwd).roster;
  if (file === undefined) return undefined;
  return inGroups(readRoster(file, { timeZone: 'UTC', onNote }), options);
}

/** A roster that the instructor names counts as it is. */
function inGroups(
  roster: readonly Student[],
  { regroup, roster: named }: RulesOptions,
): readonly Student[] {
  return regroup === undefined || named !== undefined ? roster : regroup(roster);
}

/** Only a round's copy of Gradescope's list has the second name. */
export const TIMES_FILES = ['times.csv', 'times.yml'] as const;

/** The files that the options name, or else the usual ones that exist. */
export function ruleFiles({ out, rulesIn, rubric, roster, times }: RulesOptions, cwd: string) {
  return {
    rubric: fileFor(rubric, rulesIn ?? out, 'rubric.json', cwd),
    roster: fileFor(roster, out, 'roster.csv', cwd),
    times:
      fileFor(times, rulesIn ?? out, TIMES_FILES[0], cwd) ??
      fileFor(undefined, rulesIn, TIMES_FILES[1], cwd),
  };
}

function fileFor(
  named: string | undefined,
  out: string | undefined,
  usual: string,
  cwd: string,
): string | undefined {
  if (named !== undefined) return resolve(cwd, named);
  const kept = out === undefined ? undefined : join(resolve(cwd, out), usual);
  return kept !== undefined && existsSync(kept) ? kept : undefined;
}

/** Computes the gradebook of a round from its stored verdicts. Runs no submitted code. */
export async function gradebookFor(
  store: ClassStore,
  kept: KeptRound,
  rules: Rules,
  lab: Lab,
  context: Context,
): Promise<Gradebook> {
  const { fitRubric, gradebookOf, seenStudents } = await import('@netsplit/grader');
  const { round } = kept;
  const handIns = await store.handIns(kept);
  if (rules.rubricFile !== undefined) fitRubric(rules.rubricFile, rules.rubric, round);
  return gradebookOf({
    round,
    rubric: rules.rubric,
    handIns,
    facts: [...(await factsBeside(handIns)), ...rules.facts],
    verdicts: await store.verdicts(kept),
    decisions: await store.decisions(kept),
    seen: await seenStudents(store, kept),
    labPoints: pointsOf(lab),
    ...(rules.roster === undefined ? {} : { roster: rules.roster }),
    ...(round.isExam ? {} : { mistakes: await mistakesOf(lab, context) }),
  });
}

/** Gradescope’s export has a file beside the submissions with their students and times. */
async function factsBeside(
  handIns: readonly { readonly path: string; readonly who?: unknown }[],
): Promise<readonly HandInFact[]> {
  const { readHandInFacts } = await import('@netsplit/grader');
  // The file is large, and the intake has read it for most hand-ins.
  const unknown = handIns.filter(({ who }) => who === undefined);
  const files = new Set(unknown.map(({ path }) => join(dirname(path), 'submission_metadata.yml')));
  return [...files].filter((file) => existsSync(file)).flatMap((file) => readHandInFacts(file));
}

/** The points of a lab's tests, from its manifest. */
export function pointsOf({ manifest }: Lab): LabPoints {
  return Object.fromEntries(manifest.tests.map(({ id, points }) => [id, points]));
}

export function titlesOf({ manifest }: Lab): Titles {
  return {
    lab: manifest.title,
    parts: Object.fromEntries(manifest.parts.map(({ id, title }) => [id, title])),
  };
}

async function mistakesOf(lab: Lab, { desk }: Context): Promise<ClassicMistakes> {
  const { tableOfPresentMutants, readMutant } = await import('@netsplit/harness');
  const table = await tableOfPresentMutants(lab.dir);
  const cite = citationFrom(desk.catalogue());
  const told = await Promise.all(
    Object.keys(table.mutants).map(async (name) => {
      const { mistake, reading } = await readMutant(lab.dir, name);
      return [name, { mistake, reading: cite(reading) }] as const;
    }),
  );
  return { table, told: new Map(told) };
}
