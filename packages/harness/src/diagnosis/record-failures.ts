import { resolve } from 'node:path';
import { ReferenceRuns } from '../reach/reference-runs.ts';
import { parseScript } from '../reach/script.ts';
import type { Subject } from '../subject/subject.ts';
import type { CheckCache } from '../subject/files.ts';
import { codeNames, namesToKeep } from '../hunt/code-name.ts';
import { numberHunts } from '../hunt/numbers.ts';
import { quarryOf } from '../hunt/par.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { loadSubject } from '../subject/load-subject.ts';
import { runShared } from '../testing/run-shared.ts';
import { DEFAULT_SEED } from '../testing/run-tests.ts';
import { DEFAULT_RUNS } from '../testing/test-run.ts';
import { listMutants, readMutant, type SubjectSource } from '../subject/index.ts';
import {
  codeOf,
  type CodeText,
  type FailureTable,
  hashWith,
  isOf,
  type MutantFailures,
  readFailureTable,
  staleMutants,
  STARTER,
  tableOfPresentGiven,
  writeFailureTable,
} from './failure-table.ts';
import { mannerOf } from './manner.ts';
import {
  changedTests,
  hashOfTests,
  rewordedTests,
  type TestVersion,
  versionWithLogic,
} from './test-version.ts';

/** Code whose record in the table is missing or out of date. Plain data, so that it can be sent to another thread. */
export interface DueCode {
  /** The mutant's name, or `the starter`. */
  readonly name: string;
  readonly source: SubjectSource;
  /** The ids of the tests to run. The record is up to date for all others. */
  readonly tests: readonly string[];
  /** Those of the tests in which only sentences have changed. They cannot change the bug hunt. */
  readonly reworded?: readonly string[];
  /** The code's record in the table; absent if the code has changed since. */
  readonly known?: MutantFailures;
  /** The id of the property that the code's bug hunt has had so far. */
  readonly hunted?: string;
}

/** The tests that some code fails, and its bug hunt. */
export type FoundFailures = Omit<MutantFailures, 'of'>;

/**
 * Brings a lab's table up to date. Runs all tests on new and changed mutants, and on the others only the tests whose modules
 * have changed. If only the sentences of a test have changed, it runs only on the code that failed it.
 *
 * @param options.again the ids of tests that run on all mutants although they have not changed
 * @param options.onMutant called before the tests of a mutant run or, with `share`, when its result arrives
 * @param options.share runs the due tests, for example in other threads, and yields the results in any order. By default the
 *   mutants are run one after another in this thread
 * @returns the names of the mutants that were run
 */
export async function recordFailures(options: {
  readonly labDir: string;
  readonly tests: readonly LabTest[];
  readonly again?: readonly string[];
  readonly onMutant?: (name: string, index: number, count: number) => void;
  readonly share?: (
    due: readonly DueCode[],
  ) => AsyncIterable<readonly [index: number, found: FoundFailures]>;
}): Promise<readonly string[]> {
  const { tests, onMutant, again = [] } = options;
  const labDir = resolve(options.labDir);
  const [names, table, stale, hashed] = await Promise.all([
    listMutants(labDir),
    tableOfPresentGiven(labDir),
    staleMutants(labDir),
    hashOfTests(labDir),
  ]);
  const outdated = [STARTER, ...names].filter((name) => again.length > 0 || stale.includes(name));
  if (stale.length === 0 && again.length === 0) return [];
  const { version, logic } = await versionWithLogic(labDir, tests);
  const allLogic = { ...table.logic, ...logic };
  const checks: CheckCache = new Map();
  // Hunts and their names outlast a change of `given.ts`, which empties `table`.
  const written = await readFailureTable(labDir);
  const due: DueCode[] = [];
  const hashes: string[] = [];
  for (const name of outdated) {
    const source = name === STARTER ? 'starter' : { mutant: name };
    const code = await codeOf({ labDir, source, checks });
    const known = name === STARTER ? table.starter : table.mutants[name];
    const before = versionWith(table, known, code);
    const changed = before && changedTests(before, version);
    const reworded = before === undefined ? [] : rewordedTests(before, version, allLogic);
    const isDue = (id: string): boolean =>
      reworded.includes(id) ? known?.fails[id] !== undefined : (changed?.has(id) ?? true);
    hashes.push(hashWith(hashed, code));
    due.push({
      name,
      source,
      hunted: written.mutants[name]?.quarry?.test,
      tests: tests.map(({ id }) => id).filter((id) => isDue(id) || again.includes(id)),
      reworded: reworded.filter((id) => isDue(id) && !again.includes(id)),
      ...(changed !== undefined && known !== undefined && { known }),
    });
  }
  const found = new Map<string, MutantFailures>(Object.entries(table.mutants));
  if (table.starter !== undefined) found.set(STARTER, table.starter);
  const huntNames = namesToKeep(codeNames(Object.keys(written.mutants), written.huntNames), names);
  const huntNumbers = Object.fromEntries(numberHunts(written, tests));
  let left = due.length;
  // Written after each mutant: all of them take minutes, and an interrupted run keeps its results.
  const keep = (): Promise<void> => {
    const next: FailureTable = {
      netsplitFailures: 1,
      given: table.given,
      huntNames,
      starter: found.get(STARTER),
      mutants: Object.fromEntries(
        names.flatMap((name) => {
          const failures = found.get(name);
          return failures === undefined ? [] : [[name, failures] as const];
        }),
      ),
      // Older versions are needed until all records are made with the new one.
      tests: { ...(left > 0 && table.tests), [hashed]: version },
      logic: left > 0 ? allLogic : logic,
      huntNumbers,
    };
    return writeFailureTable(labDir, {
      ...next,
      huntNumbers: Object.fromEntries(numberHunts(next, tests)),
    });
  };
  await keep();
  const inThisThread = async function* (): AsyncGenerator<readonly [number, FoundFailures]> {
    const find = failureFinder(labDir, tests);
    for (const [index, one] of due.entries()) {
      onMutant?.(one.name, index, due.length);
      yield [index, await find(one)];
    }
  };
  let done = 0;
  for await (const [index, failures] of options.share?.(due) ?? inThisThread()) {
    const { name = '' } = due[index] ?? {};
    if (options.share !== undefined) onMutant?.(name, done++, due.length);
    found.set(name, { of: hashes[index] ?? '', ...failures });
    left -= 1;
    await keep();
  }
  return due.map(({ name }) => name);
}

/** The test version that a record was made with. Undefined if the code has changed since, or the table lacks the version. */
function versionWith(
  table: FailureTable,
  known: MutantFailures | undefined,
  code: CodeText,
): TestVersion | undefined {
  return Object.entries(table.tests ?? {}).find(([tests]) => isOf(known, tests, code))?.[1];
}

/** Returns a function that runs the tests that are due on some code. It skips tests that do not reach a mutant's mistake. */
export function failureFinder(
  labDir: string,
  tests: readonly LabTest[],
): (due: DueCode) => Promise<FoundFailures> {
  const lab = { labDir, tests, checks: new Map(), runs: new ReferenceRuns(labDir) };
  return (due) => failuresIn(lab, due);
}

/** Runs the tests that are due on some code. For many mutants, {@link failureFinder} is faster. */
export function findFailures(
  labDir: string,
  tests: readonly LabTest[],
  due: DueCode,
): Promise<FoundFailures> {
  return failureFinder(labDir, tests)(due);
}

/** A lab, with the results that its mutants share. */
interface RecordedLab {
  readonly labDir: string;
  readonly tests: readonly LabTest[];
  readonly checks: CheckCache;
  readonly runs: ReferenceRuns;
}

async function failuresIn(
  { labDir, tests, checks, runs }: RecordedLab,
  { name, source, tests: due, reworded = [], known, hunted }: DueCode,
): Promise<FoundFailures> {
  const dueTests = tests.filter(({ id }) => due.includes(id));
  const subject = await loadSubject({ labDir, source, checks });
  const script = parseScript(subject.code.bundle.code);
  const reaching: LabTest[] = [];
  for (const test of dueTests) {
    if ((await runs.knownPass(script, test)) === undefined) reaching.push(test);
  }
  const found = await failuresOf(subject, reaching);
  const fails: Record<string, string> = {};
  for (const { id } of tests) {
    const manner = due.includes(id) ? found[id] : known?.fails[id];
    if (manner !== undefined) fails[id] = manner;
  }
  if (name === STARTER) return { fails };
  // The test of the bug hunt may have been deleted, or pass now.
  const before = tests.find(({ id }) => id === (hunted ?? known?.quarry?.test));
  const isThere =
    known?.quarry === undefined ||
    (before !== undefined && (before.id in fails || !due.includes(before.id)));
  const isSameHunt =
    isThere &&
    !dueTests.some(
      ({ id, property, input }) =>
        (property ?? input) !== undefined &&
        !reworded.includes(id) &&
        (id in fails || known?.fails[id] !== undefined),
    );
  if (known !== undefined && isSameHunt) {
    return { fails, ...(known.quarry !== undefined && { quarry: known.quarry }) };
  }
  const reference = await loadSubject({ labDir, source: 'solution', checks });
  const { caughtBy } = await readMutant(labDir, name);
  const quarry = await quarryOf(subject, reference, propertiesFor(fails, caughtBy, tests), before);
  return { fails, ...(quarry !== undefined && { quarry }) };
}

/** The properties that fail: first those that the mutant names, then the others of the same part, then the rest. */
function propertiesFor(
  fails: MutantFailures['fails'],
  caughtBy: readonly string[],
  tests: readonly LabTest[],
): readonly LabTest[] {
  const broken = tests.filter(
    ({ id, property, input }) => (property ?? input) !== undefined && id in fails,
  );
  const part = tests.find(({ id }) => caughtBy.includes(id))?.part;
  const rank = (test: LabTest): number =>
    caughtBy.includes(test.id) ? 0 : test.part === part ? 1 : 2;
  return broken.toSorted((one, other) => rank(one) - rank(other));
}

/**
 * Finds out which tests fail on some code, and how. Does not shrink or record the failures.
 *
 * @param seed the seed of the random cases; by default the one that the table is made with
 */
export async function failuresOf(
  subject: Subject,
  tests: readonly LabTest[],
  seed: number = DEFAULT_SEED,
): Promise<Record<string, string>> {
  const fails: Record<string, string> = {};
  for (const test of tests) {
    try {
      await runShared(test, subject, { seed, runs: DEFAULT_RUNS, shrink: false });
    } catch (thrown) {
      if (!(thrown instanceof LabFailure)) throw thrown;
      fails[test.id] = mannerOf(thrown.violation, test.kind);
    }
  }
  return fails;
}
