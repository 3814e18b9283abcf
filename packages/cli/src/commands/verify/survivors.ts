import type { Lab } from '@netsplit/course';
import { DEFAULT_RUNS } from '@netsplit/harness';
import { idOf, type Mutation, solutionOf } from '@netsplit/harness/mutation';
import { InputError } from '../../errors.ts';
import { ExitCode } from '../../exit-code.ts';
import {
  isJudged,
  mergedRecord,
  readSurvivors,
  recordOf,
  type SurvivorRecord,
  writeSurvivors,
} from '../../survivors/survivor-record.ts';
import { changedFiles, hashesOf } from '../../survivors/solution-hashes.ts';
import { sayFindings } from '../../survivors/findings-text.ts';
import { FIRST_RUNS, sweepLab } from '../../survivors/sweep.ts';
import { tableOf, type Tally, tallyOf } from '../../survivors/tally.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { drawn } from './drawn.ts';

export interface SurvivorOptions {
  readonly jobs: number;
  /** Make only this many mistakes, drawn by the seed. */
  readonly sample?: number | undefined;
  /** Make only the mistakes with these ids or in these files. */
  readonly only?: readonly string[] | undefined;
  /** The cases of each property. By default a mistake with a verdict gets a few, and any other as many as a student's code. */
  readonly runs?: number | undefined;
  readonly seed: number;
  /** Store the result of a sample, too. With `only`: merge the results into the record. */
  readonly record: boolean;
}

/**
 * The tests must catch at least this many of a hundred machine-made mistakes. Equivalent programs do not
 * count.
 */
const LEAST_CAUGHT = 97;

/** Makes mistakes in each lab's reference by machine, and prints those that no test catches. */
export async function verifySurvivors(
  labs: readonly Lab[],
  { jobs, sample, seed, only, runs, record: keepsPart }: SurvivorOptions,
  terminal: Terminal,
): Promise<ExitCode> {
  const isKept = only === undefined && (sample === undefined || keepsPart);
  const held: Tally[] = [];
  const records: { readonly lab: string; readonly record: SurvivorRecord }[] = [];
  for (const lab of labs) {
    const earlier = readSurvivors(lab.dir);
    const known = new Set(earlier?.survivors.map(idOf));
    const judged = new Set(earlier?.survivors.filter(isJudged).map(idOf));
    const sweep = await sweepLab(lab, {
      jobs,
      onStep: (what) => terminal.status(what),
      runsFor: (mutation) => runs ?? (judged.has(idOf(mutation)) ? FIRST_RUNS : DEFAULT_RUNS),
      choose: (all) => {
        if (only !== undefined) return named(all, only);
        if (sample === undefined) return all;
        // A sample looks for new survivors, so it leaves out those that are recorded.
        const others = isKept ? all : all.filter((mutation) => !known.has(idOf(mutation)));
        return drawn(others, sample, (mutation) => `${seed} ${idOf(mutation)}`);
      },
    });
    terminal.clearStatus();
    const record = recordOf(sweep, earlier);
    if (isKept) writeSurvivors(lab.dir, record);
    records.push({ lab: lab.name, record });
    // If the record is older than the solution, a survivor in a sample need not be new, so the sample does
    // not count.
    const isFresh =
      earlier !== undefined && changedFiles(earlier.solution, record.solution).length === 0;
    if (only !== undefined && keepsPart) {
      if (earlier === undefined) writeSurvivors(lab.dir, record);
      else if (isFresh) writeSurvivors(lab.dir, mergedRecord(earlier, sweep));
      else terminal.aside(notMerged(lab));
    }
    if (isFresh || isKept || only !== undefined) held.push(tallyOf(lab.name, record));
    for (const one of record.survivors) if (!isJudged(one)) judged.delete(idOf(one));
    sayFindings(lab.name, sweep, judged, only !== undefined, terminal);
  }
  const tallies = records.map(({ lab, record }) => tallyOf(lab, record));
  const [headings = '', ...rows] = tableOf(tallies);
  terminal.say(terminal.colours.bold(headings));
  for (const row of rows) terminal.say(row);
  terminal.answer({
    labs: records.map(({ record }, at) => ({ ...tallies[at], survivors: record.survivors })),
  });
  return held.every(({ caughtOfMistakes }) => caughtOfMistakes >= LEAST_CAUGHT)
    ? ExitCode.ok
    : ExitCode.failures;
}

function notMerged({ name }: Lab): string {
  return `Nothing is recorded, because mutants/survivors.json is older than the solution. Run: npx netsplit verify ${name} --survivors`;
}

/**
 * The files of a lab's solution that have changed since its survivors were recorded. Empty if nothing is
 * recorded.
 */
export async function changedSinceSurvivors(lab: Lab): Promise<readonly string[]> {
  const record = readSurvivors(lab.dir);
  if (record === undefined) return [];
  return changedFiles(record.solution, hashesOf(await solutionOf(lab.dir)));
}

/** The mistakes with one of the ids, or in one of the files. */
function named(all: readonly Mutation[], names: readonly string[]): readonly Mutation[] {
  const namesOf = (one: Mutation): string[] => [idOf(one), one.file, `solution/${one.file}`];
  const known = new Set(all.flatMap(namesOf));
  const unknown = names.find((name) => !known.has(name));
  if (unknown === undefined)
    return all.filter((one) => namesOf(one).some((name) => names.includes(name)));
  throw new InputError(
    `No mistake has the id or the file "${unknown}".`,
    'Give an id that --survivors prints, or a file of the solution.',
  );
}
