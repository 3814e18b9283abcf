import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { DEFAULT_RUNS, type LabTest } from '@netsplit/harness';
import {
  hashOfTests,
  idOf,
  isCatch,
  type Mutation,
  mutationsOf,
  solutionOf,
  type Trial,
  typesFit,
  versionOfTests,
} from '@netsplit/harness/mutation';
import { InputError } from '../errors.ts';
import { doRiskyWork, type Outcome } from '../threads/risky-work.ts';
import { homeOf } from '../workspace/desk.ts';
import { loadTests } from '../workspace/lab-code.ts';
import { hashesOf } from './solution-hashes.ts';
import { SweepMemory } from './sweep-memory.ts';
import { TestOrder } from './test-order.ts';
import type { Attempt, MutationResult, MutationTask } from './try-mutation.ts';

export interface SweepOptions {
  readonly jobs: number;
  /** Chooses the mistakes to make. */
  readonly choose: (all: readonly Mutation[]) => readonly Mutation[];
  /** The number of cases that each property gets to catch a mistake. */
  readonly runsFor: (mutation: Mutation) => number;
  readonly onStep: (what: string) => void;
}

/** The result for a mistake that compiles. */
export type Finding = (
  | { readonly kind: 'caught'; readonly by: Trial }
  /** With the tests whose runs differ from the reference's. */
  | { readonly kind: 'survived'; readonly differs: readonly string[] }
) & {
  /** The first test whose own code threw. */
  readonly threw: Trial | undefined;
};

export interface Sweep {
  readonly findings: ReadonlyMap<Mutation, Finding>;
  /** How many more mistakes can be made, but were not chosen. */
  readonly notMade: number;
  /** Hashes of each file of the solution, and of the tests. */
  readonly of: { readonly solution: Readonly<Record<string, string>>; readonly tests: string };
}

/** Most mistakes fail within this many cases, so all tests get these before any test gets more. */
export const FIRST_RUNS = 10;

/** A test that takes longer than this counts as an endless loop, and so as a caught mistake. */
const PATIENCE_MS = 180_000;

/** The id of the unchanged code. No mutation has it. */
const REFERENCE = 'reference';

/**
 * Makes mistakes in a lab's reference, and runs its tests on each until one of them fails.
 *
 * @throws {InputError} if the reference fails a test, which would seem to catch every mistake
 */
export async function sweepLab(lab: Lab, options: SweepOptions): Promise<Sweep> {
  const { jobs, choose, runsFor } = options;
  const onStep = (what: string): void => options.onStep(`${lab.name}: ${what}`);
  const [tests, solution] = await Promise.all([loadTests(lab), solutionOf(lab.dir)]);
  const of = { solution: hashesOf(solution), tests: await hashOfTests(lab.dir) };
  const memory = await openMemory(lab, tests, of);
  const all = [...solution].flatMap(([file, text]) => mutationsOf(file, text));
  const chosen = choose(all);
  const isKept = (mutation: Mutation): boolean => !memory.isRefused(idOf(mutation));
  const unknown = chosen.filter((one) => isKept(one) && memory.trialsOf(idOf(one)).length === 0);
  onStep(`the types of ${unknown.length} mistakes`);
  const fitting = new Set(await typesFit(lab.dir, unknown, solution));
  for (const mutation of unknown) {
    if (!fitting.has(mutation)) memory.add(idOf(mutation), { refused: 'its types', trials: [] });
  }

  const order = new TestOrder(tests);
  for (const mutation of all) order.learn(mutation, memory.trialsOf(idOf(mutation)));
  const decisive = (mutation: Mutation): readonly Trial[] => {
    const trials = memory.trialsOf(idOf(mutation));
    const most = Math.max(runsFor(mutation), DEFAULT_RUNS);
    const by = trials.find((trial) => isCatch(trial) && trial.runs <= most);
    if (by === undefined) return trials.filter((trial) => !isCatch(trial));
    return [...trials.filter(({ isTestError }) => isTestError), by];
  };
  const untried = (id: string, attempts: readonly Attempt[]): readonly Attempt[] => {
    const due = new Map(attempts.map(({ test, runs }) => [keyOf({ test, runs }), { test, runs }]));
    for (const trial of memory.trialsOf(id)) due.delete(keyOf(trial));
    return [...due.values()];
  };
  function* mistakes(): Generator<MutationTask, undefined> {
    for (const [index, mutation] of chosen.entries()) {
      if (!isKept(mutation) || decisive(mutation).some(isCatch)) continue;
      onStep(`mistake ${index + 1} of ${chosen.length}`);
      const id = idOf(mutation);
      const planned = attemptsOf(order.for(mutation), runsFor(mutation), memory.lastFailureOf(id));
      const attempts = untried(id, planned);
      if (attempts.length > 0) yield { mutation, attempts };
    }
  }
  const work = (tasks: Iterator<MutationTask, undefined>): Promise<void> =>
    doRiskyWork<MutationTask, MutationResult>({
      task: { module: new URL('try-mutation.ts', import.meta.url), data: { labDir: lab.dir } },
      threads: jobs,
      patienceMs: PATIENCE_MS,
      next: () => tasks.next().value,
      onOutcome: ({ mutation, attempts }, outcome) => {
        const result = resultOf(outcome, attempts);
        order.learn(mutation, result.trials);
        memory.add(mutation === undefined ? REFERENCE : idOf(mutation), result);
      },
    });
  await work(mistakes());

  onStep('the reference');
  const made = chosen.filter(isKept);
  const attempts = untried(REFERENCE, made.flatMap(decisive));
  if (attempts.length > 0) await work([{ attempts }].values());
  const reference = memory.trialsOf(REFERENCE);
  const failed = reference.find(({ failure }) => failure !== undefined);
  if (failed !== undefined) {
    throw new InputError(
      `The reference of ${lab.name} fails ${failed.test}: ${failed.failure}`,
      'Mend the test or the solution first. Until then, every mistake would count as caught.',
    );
  }
  const findings = new Map(made.map((one) => [one, findingOf(decisive(one), reference)]));
  return { of, findings, notMade: all.length - chosen.length };
}

const keyOf = ({ test, runs }: Attempt): string => `${test} ${runs}`;

/** The attempt that caught the mistake before, then all tests with a few cases, then with all. */
function attemptsOf(tests: readonly LabTest[], runs: number, last?: Attempt): readonly Attempt[] {
  // An example has no cases.
  const rounds = [Math.min(FIRST_RUNS, runs), runs].flatMap((cases) =>
    tests.map(({ id, kind }) => ({ test: id, runs: kind === 'example' ? DEFAULT_RUNS : cases })),
  );
  return last !== undefined && tests.some(({ id }) => id === last.test)
    ? [last, ...rounds]
    : rounds;
}

function resultOf(outcome: Outcome<MutationResult>, attempts: readonly Attempt[]): MutationResult {
  if ('result' in outcome) return outcome.result;
  // The thread hung or crashed, so the test that was running has caught the mistake.
  const { progress, lost } = outcome;
  const attempt = attempts[Number.parseInt(progress, 10)];
  if (attempt === undefined) throw new Error(`A thread ended before its first test: ${lost}`);
  return { trials: [{ ...attempt, failure: lost, fingerprint: '', ms: 0 }] };
}

function findingOf(trials: readonly Trial[], reference: readonly Trial[]): Finding {
  const by = trials.find(isCatch);
  const threw = trials.find(({ isTestError }) => isTestError);
  if (by !== undefined) return { kind: 'caught', by, threw };
  const expected = new Map(reference.map((trial) => [keyOf(trial), trial.fingerprint]));
  const different = trials.filter((trial) => trial.fingerprint !== expected.get(keyOf(trial)));
  const differs = [...new Set(different.map(({ test }) => test))].toSorted();
  return { kind: 'survived', differs, threw };
}

async function openMemory(
  lab: Lab,
  tests: readonly LabTest[],
  of: Sweep['of'],
): Promise<SweepMemory> {
  const modules = Object.entries(await versionOfTests(lab.dir, tests));
  return new SweepMemory(
    join(homeOf(lab), '.netsplit', 'survivors', `${lab.name}.ndjson`),
    createHash('sha256').update(JSON.stringify(of.solution)).digest('hex').slice(0, 8),
    new Map(modules.flatMap(([hash, ids]) => ids.map((id) => [id, hash] as const))),
  );
}
