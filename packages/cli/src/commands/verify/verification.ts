import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Catalogue, findCourseHome, type Lab, missingWorks } from '@netsplit/course';
import type { LabTest, TestResult } from '@netsplit/harness';
import { loadTests } from '../../workspace/lab-code.ts';
import { fromSent } from '../../threads/sent-result.ts';
import { type SharedWork, shareOut } from '../../threads/share-out.ts';
import type { VerifyData } from '../../threads/verify-step.ts';
import { disagreements } from './agreement.ts';
import { expectAwaits } from '../../workspace/missing-await.ts';
import { mutantsToRun, type Sample, sampleOfTests } from './sample.ts';
import { changedSinceSurvivors } from './survivors.ts';
import {
  type MissedMutant,
  type RightCode,
  type SolutionFinding,
  type StarterFinding,
  type StepFinding,
  stepTaker,
  type VerifyStep,
} from './step.ts';

/** The result of verifying a lab. */
export interface Verification {
  readonly lab: string;
  readonly reference: SolutionResult;
  /** Absent if the lab has no `another-solution/`. */
  readonly anotherSolution?: SolutionResult;
  readonly starter: Count & Pick<StarterFinding, 'passes' | 'errors'>;
  readonly mutants: {
    readonly caught: number;
    readonly total: number;
    readonly missed: readonly MissedMutant[];
    /** With a sample: how many did not run, and count as caught by their record. */
    readonly byRecord?: number;
  };
  /** Mutants whose results in `mutants/failures.json` are missing or out of date. */
  readonly failures: { readonly stale: readonly string[] };
  /** Files of the solution that have changed since `mutants/survivors.json` was written. */
  readonly survivors: { readonly stale: readonly string[] };
  /** Works that the lab reads and the catalogue lacks. A lab outside of a course has no catalogue to add them to. */
  readonly readings: { readonly missing: readonly string[]; readonly isOutside?: true };
  /** Where the lab's files do not agree with each other: a sentence for each place. */
  readonly disagreements: readonly string[];
}

export interface SolutionResult extends Count {
  readonly failures: readonly TestResult[];
}

interface Count {
  readonly passed: number;
  readonly failed: number;
  /** Why the code could not be loaded; then no test passes. */
  readonly problem?: string;
}

export interface VerifyOptions {
  /** Every check has to hold with so many seeds. */
  readonly seeds: number;
  /** The cases of each property that the reference has to pass. */
  readonly runs: number;
  /** Default: all mutants run, and all tests run on the second solution. */
  readonly sample?: Sample;
  readonly catalogue: Catalogue;
  readonly onStep: (what: string) => void;
  /** How many checks may run at once; 1 by default. */
  readonly jobs?: number;
  /** Leaves this thread free for other labs. */
  readonly onlyWatches?: boolean;
}

/**
 * Verifies labs, and yields the results in their order. Several labs share the jobs: each thread has to compile all code that
 * it runs, so a lab costs least in a thread of its own.
 */
export async function* verifyLabs(
  labs: readonly Lab[],
  options: VerifyOptions,
): AsyncGenerator<readonly [Lab, Verification]> {
  const { jobs = 1 } = options;
  const atOnce = Math.min(jobs, labs.length);
  const each = { ...options, jobs: Math.floor(jobs / atOnce), onlyWatches: atOnce > 1 };
  const begun: Promise<Verification>[] = [];
  const beginNext = (): void => {
    const lab = labs[begun.length];
    if (lab === undefined) return;
    const verification = verifyLab(lab, each);
    begun.push(verification);
    // The loop below throws an error when it comes to the lab.
    verification.then(beginNext, beginNext);
  };
  for (let one = 0; one < atOnce; one++) beginNext();
  for (const [at, lab] of labs.entries()) yield [lab, await (begun[at] as Promise<Verification>)];
}

/**
 * Checks a lab's tests: its solutions must pass them, the starter must fail each of them, and each mutant
 * must be caught by the test that names its mistake.
 */
async function verifyLab(lab: Lab, options: VerifyOptions): Promise<Verification> {
  const { seeds, runs, sample, catalogue, onStep, jobs = 1, onlyWatches } = options;
  const { listMutants, surveyMutants } = await import('@netsplit/harness');
  const tests = await loadTests(lab);
  await expectAwaits(lab);
  const mutants = await listMutants(lab.dir);
  const { stale, unloadable } = await surveyMutants(lab.dir);
  // The record is of the first seed only.
  const toRun =
    sample === undefined || seeds > 1
      ? mutants
      : await mutantsToRun(lab, mutants, [...stale, ...unloadable], sample);
  const hasAnother = existsSync(join(lab.dir, 'another-solution'));
  const ofAnother = hasAnother ? sampleOfTests(tests, sample) : [];
  const steps: readonly VerifyStep[] = [
    ...tests.map(({ id }) => ({ of: 'solution', test: id }) as const),
    ...ofAnother.map(({ id }) => ({ of: 'another-solution', test: id }) as const),
    { of: 'starter' },
    ...toRun.map((mutant) => ({ of: 'mutant', mutant }) as const),
  ];
  const take = stepTaker(lab, tests, seeds, runs);
  const data: VerifyData = { labDir: lab.dir, seeds, runs, steps };
  const found = new Map<number, StepFinding>();
  const work: SharedWork<StepFinding> = {
    pieces: steps.length,
    threads: jobs,
    onlyWatches,
    task: { module: new URL('../../threads/verify-step.ts', import.meta.url), data },
    runPiece: (piece) => take(steps[piece] ?? { of: 'starter' }),
  };
  for await (const [piece, finding] of shareOut(work)) {
    found.set(piece, finding);
    const step = steps[piece] ?? { of: 'starter' };
    onStep(`${lab.name}: ${found.size} of ${steps.length}, ${nameOf(step)}`);
  }
  const findings = steps.flatMap((_, piece) => found.get(piece) ?? []);
  return {
    lab: lab.name,
    reference: resultOf('solution', findings, tests),
    ...(hasAnother && { anotherSolution: resultOf('another-solution', findings, ofAnother) }),
    starter: starterOf(findings, tests),
    mutants: {
      ...mutantsOf(findings, mutants.length),
      ...(sample && { byRecord: mutants.length - toRun.length }),
    },
    failures: { stale },
    survivors: { stale: await changedSinceSurvivors(lab) },
    readings: {
      missing: missingWorks(lab.manifest, catalogue),
      ...(findCourseHome(lab.dir)?.whole !== true && { isOutside: true }),
    },
    disagreements: await disagreements(lab, tests),
  };
}

function nameOf(step: VerifyStep): string {
  switch (step.of) {
    case 'another-solution':
      return `the second solution, ${step.test}`;
    case 'solution':
      return `the reference, ${step.test}`;
    case 'starter':
      return 'the starter';
    case 'mutant':
      return `mutant ${step.mutant}`;
  }
}

function resultOf(
  code: RightCode,
  findings: readonly StepFinding[],
  tests: readonly LabTest[],
): SolutionResult {
  const all = findings.filter((finding): finding is SolutionFinding => finding.of === code);
  const problem = all.find((finding) => finding.problem !== undefined)?.problem;
  const failures = all.flatMap(({ failure, test }) => {
    const of = tests.find(({ id }) => id === test);
    return failure === undefined || of === undefined ? [] : [fromSent(failure, of)];
  });
  const failed = problem === undefined ? failures.length : tests.length;
  return {
    passed: tests.length - failed,
    failed,
    failures,
    ...(problem === undefined ? {} : { problem }),
  };
}

function starterOf(
  findings: readonly StepFinding[],
  tests: readonly LabTest[],
): Verification['starter'] {
  const { passes, errors, problem } = findings.find(({ of }) => of === 'starter') as StarterFinding;
  return {
    passed: passes.length,
    failed: tests.length - passes.length - (errors?.length ?? 0),
    passes,
    ...(errors && { errors }),
    ...(problem === undefined ? {} : { problem }),
  };
}

function mutantsOf(findings: readonly StepFinding[], total: number): Verification['mutants'] {
  const missed = findings.flatMap((finding) =>
    finding.of === 'mutant' && finding.missed !== undefined ? [finding.missed] : [],
  );
  return { caught: total - missed.length, total, missed };
}

export function isSound(verification: Verification): boolean {
  const { reference, starter, mutants, readings } = verification;
  return (
    reference.failed === 0 &&
    (verification.anotherSolution?.failed ?? 0) === 0 &&
    starter.passed === 0 &&
    starter.errors === undefined &&
    starter.problem === undefined &&
    mutants.missed.length === 0 &&
    (readings.missing.length === 0 || readings.isOutside === true) &&
    verification.disagreements.length === 0
  );
}
