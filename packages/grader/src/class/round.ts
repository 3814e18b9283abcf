import { labHash, type LabTest } from '@netsplit/harness';
import { isHashOfLab } from '@netsplit/harness/host';
import type { Language } from '@netsplit/languages/language';
import {
  expectHiddenTests,
  HiddenTestsUnusable,
  loadHidden,
  rebundleHidden,
} from './hidden-tests.ts';
import type { Round } from './records.ts';
import { commitTo, drawSeeds } from './seeds.ts';
import { type KeptRound, now } from './kept.ts';
import type { ClassStore } from './store.ts';
import { drawFairly, type Trial, trialsOf } from './seed-trial.ts';

/** Options of a round. An omitted option keeps the value of the existing round, or has its default. */
export interface RoundOptions {
  readonly name: string;
  readonly lab: string;
  readonly labDir: string;
  /** Whether the lab is outside of the course, so that its name alone does not find it. */
  readonly isOutside?: boolean;
  /** The lab's own tests, in their order. */
  readonly tests: readonly LabTest[];
  /** Ids of the tests to use; default all. */
  readonly only?: readonly string[];
  /** Folder with hidden tests: an `index.ts` that exports `tests`. */
  readonly hidden?: string;
  /** Number of seeds to draw (default 3), or the seeds themselves. */
  readonly seeds?: number | readonly number[];
  /** Default 100. */
  readonly runs?: number;
  readonly isExam?: boolean;
  readonly host?: 'jail' | 'direct';
  /** Languages that are accepted besides TypeScript. */
  readonly languages?: readonly Language[] | undefined;
  /** Number of stories for a submission, each with its run. Default 3; none in an exam. */
  readonly stories?: number;
  /** An earlier round of the lab. A new round begins with its hand-ins and decisions, and takes the omitted options from it. */
  readonly from?: KeptRound | undefined;
  /** See the setting of this name. */
  readonly orderedAt?: string | undefined;
  /** Skip the trial of new seeds with the lab's own solution. */
  readonly isUntried?: boolean;
  /** Aborts the trial; then no round begins. */
  readonly signal?: AbortSignal;
  /** Called with the trial of each seed, whether the round uses the seed or not. */
  readonly onTrial?: (trial: Trial) => void;
}

const SEEDS = 3;
const RUNS = 100;
const STORIES = 3;

/** The existing round has other options than the given ones. */
export class AnotherRound extends Error {
  override readonly name = 'InputError';
  readonly hint: string;

  constructor(name: string, differences: readonly string[]) {
    super(`The round ${name} began with other options: ${differences.join('; ')}.`);
    const afterUpdate = differences.includes(CHANGED)
      ? '\nIf the round was graded in the staff’s copy of a handout, run the command there.\nIf an update changed the lab, get its earlier version with git worktree add ../earlier <commit>, and add --lab ../earlier/labs/<lab>'
      : '';
    this.hint = `A whole round is graded with the same tests and seeds. Use its first options again, or begin another round: --round <name>${afterUpdate}`;
  }
}

/**
 * Begins a round, or continues the one of that name if the options agree.
 *
 * @throws {AnotherRound} if the existing round has another lab, or other tests, seeds or cases
 * @throws {HiddenTestsUnusable}
 */
export async function openRound(store: ClassStore, given: RoundOptions): Promise<KeptRound> {
  const kept = await store.round(given.name);
  if (kept !== undefined) {
    expectSameOptions(kept, given, await termsOf(given, kept));
    return kept;
  }
  const { from } = given;
  const options = from === undefined ? given : withOptionsOf(from, given);
  const wanted = await termsOf(options, from);
  const drawn = commitTo(await seedsOf(options, wanted.labTests));
  const round: Round = {
    name: options.name,
    lab: options.lab,
    tests: wanted.tests,
    seeds: [...drawn.seeds],
    runs: options.runs ?? RUNS,
    labHash: wanted.labHash,
    isExam: options.isExam ?? false,
    startedAt: now(),
  };
  const { host = 'jail', stories = STORIES } = options;
  const { hidden } = wanted;
  const settings = {
    host,
    stories,
    ...(options.languages === undefined ? {} : { languages: options.languages }),
    ...(hidden === undefined ? {} : { hidden }),
    ...(options.isOutside === true ? { labDir: options.labDir } : {}),
    ...(from && { from: from.round.name, orderedAt: options.orderedAt }),
  };
  return store.beginRound(round, settings, drawn, from);
}

/** With the same seeds, only a changed test changes a verdict. The jail is never left out by inheritance. */
function withOptionsOf({ round, settings }: KeptRound, given: RoundOptions): RoundOptions {
  return {
    ...given,
    seeds: given.seeds ?? round.seeds,
    runs: given.runs ?? round.runs,
    isExam: given.isExam ?? round.isExam,
    stories: given.stories ?? settings.stories,
    languages: given.languages ?? settings.languages,
  };
}

/** The given seeds, or new ones with which the lab's own solution passes if possible. */
async function seedsOf(
  { lab, labDir, runs = RUNS, seeds = SEEDS, isUntried = false, onTrial, signal }: RoundOptions,
  tests: readonly LabTest[],
): Promise<readonly number[]> {
  const tryOut = isUntried ? undefined : trialsOf({ lab, labDir, tests, runs, signal });
  if (tryOut === undefined) return typeof seeds === 'number' ? drawSeeds(seeds) : seeds;
  const tryAndReport = async (seed: number): Promise<Trial> => {
    const trial = await tryOut(seed);
    onTrial?.(trial);
    return trial;
  };
  if (typeof seeds === 'number')
    return (await drawFairly(seeds, tryAndReport)).map(({ seed }) => seed);
  for (const seed of seeds) await tryAndReport(seed);
  return seeds;
}

interface RoundTerms {
  readonly tests: Round['tests'];
  readonly labTests: readonly LabTest[];
  readonly hidden: string | undefined;
  readonly labHash: string;
}

/**
 * The round that these options describe, without its seeds.
 *
 * @param kept an existing round that gives the omitted options
 * @throws {HiddenTestsUnusable}
 */
export async function termsOf(
  { labDir, tests: all, only, hidden: folder }: RoundOptions,
  kept?: KeptRound,
): Promise<RoundTerms> {
  const hidden =
    folder === undefined
      ? kept?.settings.hidden
      : await rebundleHidden(folder, kept?.settings.hidden);
  const hiddenTests = hidden === undefined ? [] : await loadHidden(hidden, labDir);
  // A round may have begun with an empty list. With such a list, a new round also drops the hidden tests of an earlier one.
  if (folder !== undefined && kept?.settings.hidden === undefined)
    expectHiddenTests(hiddenTests, folder);
  const ids =
    only ?? kept?.round.tests.filter(({ isHidden }) => !isHidden).map(({ id }) => id) ?? [];
  const isChosen = only !== undefined || kept !== undefined;
  const tests = isChosen ? ids.flatMap((id) => all.find((test) => test.id === id) ?? []) : all;
  const taken = new Set(tests.map(({ id }) => id));
  for (const { id } of hiddenTests) {
    if (taken.has(id)) {
      throw new HiddenTestsUnusable(
        `There are two tests ${id}. Hidden tests need ids of their own: H1, H2.`,
      );
    }
    taken.add(id);
  }
  const roundTest = (isHidden: boolean) => (test: LabTest) => ({
    id: test.id,
    part: test.part,
    title: test.title,
    isHidden,
  });
  return {
    tests: [...tests.map(roundTest(false)), ...hiddenTests.map(roundTest(true))],
    labTests: [...tests, ...hiddenTests],
    hidden,
    labHash: labHash(labDir, hidden),
  };
}

/**
 * Checks the lab before a regrade: with other tests, a different verdict would say nothing about the code.
 *
 * @throws {AnotherRound}
 */
export function expectSameLab({ round, settings }: KeptRound, labDir: string): void {
  if (!isHashOfLab(round.labHash, labDir, settings.hidden)) {
    throw new AnotherRound(round.name, [CHANGED]);
  }
}

const CHANGED = 'the lab or the hidden tests have changed since';

/** @throws {AnotherRound} if these options cannot continue the round */
export function expectSameOptions(
  { round, settings }: KeptRound,
  { lab, labDir, seeds, runs, isExam, host = 'jail', name, languages }: RoundOptions,
  wanted: RoundTerms,
): void {
  const ids = (tests: Round['tests']): string => tests.map(({ id }) => id).join(', ');
  const differences = [
    lab === round.lab ? '' : `its lab is ${round.lab}`,
    lab !== round.lab || ids(wanted.tests) === ids(round.tests)
      ? ''
      : `its tests are ${ids(round.tests)}`,
    lab !== round.lab || isHashOfLab(round.labHash, labDir, wanted.hidden) ? '' : CHANGED,
    seeds === undefined || hasSameSeeds(seeds, round.seeds) ? '' : 'its seeds differ',
    runs === undefined || runs === round.runs ? '' : `a property draws ${round.runs} cases`,
    isExam === undefined || isExam === round.isExam
      ? ''
      : round.isExam
        ? 'it is an exam'
        : 'it is no exam',
    languages === undefined || languages.join() === (settings.languages ?? []).join()
      ? ''
      : `it accepts ${['TypeScript', ...(settings.languages ?? [])].join(', ')}`,
    host === settings.host
      ? ''
      : settings.host === 'jail'
        ? 'it is graded in the jail'
        : 'it is graded without the jail',
  ].filter((difference) => difference !== '');
  if (differences.length > 0) throw new AnotherRound(name, differences);
}

function hasSameSeeds(asked: number | readonly number[], kept: readonly number[]): boolean {
  return typeof asked === 'number' ? asked === kept.length : asked.join() === kept.join();
}
