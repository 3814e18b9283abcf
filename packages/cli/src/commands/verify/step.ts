import type { Lab } from '@netsplit/course';
import type { LabTest, Subject, SubjectSource, Violation } from '@netsplit/harness';
import { toSent, type SentResult } from '../../threads/sent-result.ts';

/** The solutions of a lab, which must pass all tests. A lab need not have a second one. */
export type RightCode = 'solution' | 'another-solution';

/** One check of a lab. It does not depend on other checks. */
export type VerifyStep =
  | { readonly of: RightCode; readonly test: string }
  | { readonly of: 'starter' }
  | { readonly of: 'mutant'; readonly mutant: string };

/** The result of a check, as plain data. */
export type StepFinding = SolutionFinding | StarterFinding | MutantFinding;

export interface SolutionFinding {
  readonly of: RightCode;
  readonly test: string;
  /** Why the code could not be loaded. */
  readonly problem?: string;
  /** The failure with the first seed that failed. */
  readonly failure?: SentResult;
}

export interface StarterFinding {
  readonly of: 'starter';
  readonly problem?: string;
  readonly passes: readonly string[];
  /** A sentence for each test that has thrown an error of its own; absent if there is none. */
  readonly errors?: readonly string[];
}

interface MutantFinding {
  readonly of: 'mutant';
  readonly missed?: MissedMutant;
}

/** A mutant that its tests did not catch, or that could not be loaded. */
export interface MissedMutant {
  readonly mutant: string;
  readonly mistake: string;
  /** The tests that should catch it, separated by commas. */
  readonly caughtBy: string;
  readonly seed?: number;
  readonly why: string;
}

/**
 * Returns a function that runs one check of a lab, each test with `seeds` seeds. It loads each solution once, and gives the
 * reference `runs` cases of each property.
 */
export function stepTaker(
  lab: Lab,
  tests: readonly LabTest[],
  seeds: number,
  runs: number,
): (step: VerifyStep) => Promise<StepFinding> {
  const load = loaderOf(lab);
  const solutions: Partial<Record<RightCode, Promise<Loaded>>> = {};
  return async (step) => {
    switch (step.of) {
      case 'solution':
      case 'another-solution':
        return checkSolution(
          step,
          await (solutions[step.of] ??= load(step.of)),
          tests,
          seeds,
          runs,
        );
      case 'starter':
        return checkStarter(await load('starter'), tests);
      case 'mutant': {
        const missed = await missOf(lab, load, step.mutant, tests, seeds);
        return { of: 'mutant', ...(missed === undefined ? {} : { missed }) };
      }
    }
  };
}

/** The effort for the second solution in a quick check. A thorough one gives it the effort that a student's code gets. */
const QUICK_LOOK = { runs: 25, states: 5000 };

async function checkSolution(
  step: Pick<SolutionFinding, 'of' | 'test'>,
  { subject, problem }: Loaded,
  tests: readonly LabTest[],
  seeds: number,
  runs: number,
): Promise<SolutionFinding> {
  const { DEFAULT_RUNS, runTests } = await import('@netsplit/harness');
  if (subject === undefined) return { ...step, problem };
  const meant = tests.filter(({ id }) => id === step.test);
  // An exhaustive test is the same with every seed.
  const repeat = meant[0]?.kind === 'exhaustive' ? 1 : seeds;
  const isThorough = runs > DEFAULT_RUNS;
  // Examples with large groups take most of a lab's time, so only a thorough check repeats them.
  const twiceUpToEvents = isThorough ? Infinity : 10_000;
  // The second solution gets the seeds after those of the reference, so that the tests meet twice as many.
  const how =
    step.of === 'solution'
      ? { seed: 1, runs, twice: true, twiceUpToEvents }
      : { seed: seeds + 1, twice: false, ...(!isThorough && QUICK_LOOK) };
  const [result] = await runTests({ ...how, tests: meant, subject, repeat });
  return result?.status === 'failed' ? { ...step, failure: toSent(result) } : step;
}

async function checkStarter(
  { subject, problem }: Loaded,
  tests: readonly LabTest[],
): Promise<StarterFinding> {
  if (subject === undefined) return { of: 'starter', problem, passes: [] };
  const passes: string[] = [];
  const errors: string[] = [];
  for (const test of tests) {
    const violation = await violationOf(test, subject, 1);
    if (violation === undefined) passes.push(test.id);
    if (violation?.kind === 'test-error') errors.push(`in ${test.id}, ${violation.sentence}`);
  }
  return { of: 'starter', passes, ...(errors.length > 0 && { errors }) };
}

/** Says why a mutant counts as missed; undefined if it is caught with every seed. */
async function missOf(
  lab: Lab,
  load: Load,
  name: string,
  tests: readonly LabTest[],
  seeds: number,
): Promise<MissedMutant | undefined> {
  const { readMutant, SubjectError } = await import('@netsplit/harness');
  const header = await readMutant(lab.dir, name).catch((error: unknown) => {
    if (error instanceof SubjectError) return error;
    throw error;
  });
  if (header instanceof SubjectError) {
    return { mutant: name, mistake: 'unknown', caughtBy: '', why: header.message };
  }
  const { mistake, caughtBy } = header;
  const about = { mutant: name, mistake, caughtBy: caughtBy.join(', ') };
  const named = tests.filter(({ id }) => caughtBy.includes(id));
  const unknown = caughtBy.filter((id) => !named.some((test) => test.id === id));
  if (unknown.length > 0) return { ...about, why: `there is no test ${unknown.join(', ')}` };
  const { subject, problem } = await load({ mutant: name });
  if (subject === undefined) return { ...about, why: problem };
  for (let seed = 1; seed <= seeds; seed++) {
    for (const test of named) {
      const violation = await violationOf(test, subject, seed);
      if (violation === undefined) return { ...about, seed, why: `${test.id} passes on it` };
      // A student with this mistake would read that the lab is broken.
      if (violation.kind === 'test-error') {
        return { ...about, seed, why: `in ${test.id}, ${violation.sentence}` };
      }
    }
  }
  return undefined;
}

/** Runs a test for its verdict only: shrinking and recording a failure cost more than finding it. */
async function violationOf(
  test: LabTest,
  subject: Subject,
  seed: number,
): Promise<Violation | undefined> {
  const { DEFAULT_RUNS, LabFailure } = await import('@netsplit/harness');
  try {
    await test.run(subject, { seed, runs: DEFAULT_RUNS, shrink: false });
    return undefined;
  } catch (thrown) {
    if (thrown instanceof LabFailure) return thrown.violation;
    throw thrown;
  }
}

type Load = (source: SubjectSource) => Promise<Loaded>;

type Loaded =
  | { readonly subject: Subject; readonly problem?: undefined }
  | { readonly subject?: undefined; readonly problem: string };

/**
 * Loads code. Code that cannot be loaded (a mutant that no longer applies, say) is a finding, and other
 * checks go on.
 */
function loaderOf(lab: Lab): Load {
  const checks = new Map();
  return async (source) => {
    const { loadSubject, SubjectError } = await import('@netsplit/harness');
    try {
      return { subject: await loadSubject({ labDir: lab.dir, source, checks }) };
    } catch (error) {
      if (error instanceof SubjectError) return { problem: error.message };
      throw error;
    }
  };
}
