import { expectOneOf, warnOnce } from '@netsplit/simulator/parts';
import { warnOfMisplaced } from '../contract/misplaced.ts';
import { type FaultSetName, faultSets } from '../property/arbitrary/fault-set.ts';
import { repeatIfPaused } from '../subject/pauses.ts';
import type { Subject } from '../subject/subject.ts';
import type { FailureReport } from '../report/failure-report.ts';
import { reportFailure } from '../report/report-failure.ts';
import type { Citation } from '../report/failure-text.ts';
import { LabFailure } from './lab-failure.ts';
import type { LabTest } from './lab-test.ts';
import { testError } from './test-execution.ts';
import { DEFAULT_RUNS, type RunProgress, type RunReport } from './test-run.ts';
import { withOwnIds } from './own-ids.ts';
import { runShared } from './run-shared.ts';
import { checkTwice } from './repeatability.ts';
import { combineFingerprints } from '../cluster/fingerprint.ts';

/** The result of one test. */
export interface TestResult extends RunReport {
  readonly id: string;
  readonly part: string;
  readonly title: string;
  readonly kind: LabTest['kind'];
  readonly status: 'passed' | 'failed';
  /** Wall time. */
  readonly ms: number;
  /** With `repeat`: how many seeds it ran with. */
  readonly seeds?: number;
  /** With `repeat`: the seed that it failed with. */
  readonly failedSeed?: number;
  readonly failure?: FailureReport;
}

/** Options of {@link runTests}. */
export interface TestRun {
  readonly tests: readonly LabTest[];
  readonly subject: Subject;
  /** Default 1, so that a run without options is the same every time. */
  readonly seed?: number;
  /** Run each test with so many seeds, from `seed` on, until one fails. Default 1. */
  readonly repeat?: number;
  /** Cases a property draws. Default 100. */
  readonly runs?: number;
  /**
   * Run a test that passed again (a property: its first case), and fail it if two runs differ.
   * Default: true if `CI` is set.
   */
  readonly twice?: boolean;
  /** With `twice`: an example with more events than this runs only once. Default: no limit. */
  readonly twiceUpToEvents?: number;
  /** Without `twice`: short examples, and the first case of each property, still run twice. Default false. */
  readonly twiceIfShort?: boolean;
  /** The set that the faults of properties are drawn from. Default: `swarm`. */
  readonly faultSet?: FaultSetName;
  /** A test fails if a cluster has more events. Default: the limit of each test. */
  readonly maxEvents?: number;
  /** The number of states that each search may try. Default: the limit of each test. */
  readonly states?: number;
  /**
   * Saves the time of long reports: a failure is neither shrunk nor recorded, unless it is of an example with at most this many events.
   * The verdict stays the same. Default: every failure gets its whole report.
   */
  readonly briefAboveEvents?: number;
  /** Called with each result as soon as it is known. */
  readonly onResult?: (result: TestResult) => void;
  readonly onStart?: (test: LabTest) => void;
  /** Called after each case of a property. */
  readonly onProgress?: (test: LabTest, progress: RunProgress) => void;
  /** The folder for traces of failures. If omitted, no trace is saved. */
  readonly traceDir?: string;
  /** The command that runs these tests, if it is not `netsplit test`: failures name it. */
  readonly program?: string;
  /** The word that names the lab in a failure's commands: its path, if its name does not find it. Default: its name. */
  readonly labWord?: string;
  /** Formats the reference to a reading in a failure's text. */
  readonly cite?: Citation;
  /** Stops between tests. */
  readonly signal?: AbortSignal;
}

/** The seed of a run without `seed`. */
export const DEFAULT_SEED = 1;

/**
 * Runs tests one after another. Errors of the code under test become results: this function does not throw them.
 *
 * @example
 * const results = await runTests({ tests, subject, traceDir: '.netsplit/failures' });
 * for (const { failure } of results) if (failure) console.log(failure.text);
 */
export async function runTests(run: TestRun): Promise<TestResult[]> {
  for (const name of ['runs', 'repeat'] as const) {
    if (!((run[name] ?? 1) >= 1)) throw new RangeError(`${name} is ${run[name]}: give 1 or more`);
  }
  if (Number.isNaN(Number(run.seed ?? 0)))
    throw new RangeError(`seed is ${run.seed}: give a number`);
  expectOneOf('faultSet', run.faultSet ?? 'swarm', Object.keys(faultSets));
  warnOfMisplaced('runTests()', run, ['faults']);
  const otherNames = { numRuns: 'runs', faults: 'faultSet', repeats: 'repeat', seeds: 'repeat' };
  for (const [name, meant] of Object.entries(otherNames)) {
    if (name in run && !(meant in run))
      warnOnce(`runTests() has no option "${name}": it is called ${meant}`);
  }
  const results: TestResult[] = [];
  for (const test of withOwnIds(run.tests)) {
    if (run.signal?.aborted === true) break;
    run.onStart?.(test);
    const result = await runTest(test, run);
    results.push(result);
    run.onResult?.(result);
  }
  return results;
}

async function runTest(test: LabTest, run: TestRun): Promise<TestResult> {
  // A value from the environment is a text.
  const [firstSeed, repeat] = [Number(run.seed ?? DEFAULT_SEED), Number(run.repeat ?? 1)];
  const { id, part, title, kind } = test;
  const began = performance.now();
  const before: RunReport[] = [];
  const finish = (report: RunReport, failure?: FailureReport): TestResult => ({
    id,
    part,
    title,
    kind,
    status: failure === undefined ? 'passed' : 'failed',
    ms: performance.now() - began,
    ...[...before, report].reduce(sumOfReports),
    ...(repeat === 1 ? {} : { seeds: before.length + 1 }),
    ...(repeat === 1 || failure === undefined ? {} : { failedSeed: firstSeed + before.length }),
    ...(failure === undefined ? {} : { failure }),
  });
  const onProgress = (progress: RunProgress): void => {
    run.onProgress?.(test, repeat === 1 ? progress : { runs: before.length, of: repeat });
  };
  for (let seed = firstSeed; ; seed++) {
    const { report, failure } = await repeatIfPaused(() => runSeed(test, run, seed, onProgress));
    if (failure !== undefined || seed >= firstSeed + repeat - 1) return finish(report, failure);
    before.push(report);
    onProgress({ runs: 1, of: 1 });
  }
}

async function runSeed(
  test: LabTest,
  run: TestRun,
  seed: number,
  onProgress: (progress: RunProgress) => void,
): Promise<{ readonly report: RunReport; readonly failure?: FailureReport }> {
  const { subject, runs = DEFAULT_RUNS, briefAboveEvents } = run;
  const { faultSet, traceDir, cite, maxEvents, states, program, labWord } = run;
  try {
    const shrink = briefAboveEvents === undefined || test.kind !== 'property';
    const options = { seed, runs, faultSet, maxEvents, states, onProgress, shrink };
    const report = await runShared(test, subject, options);
    const isLong = test.kind === 'example' && report.events > (run.twiceUpToEvents ?? Infinity);
    const isUsual =
      isContinuousIntegration() || (run.twiceIfShort === true && isShort(test, report));
    if (!isLong && (run.twice ?? isUsual)) await checkTwice(test, subject, { seed, ran: report });
    return { report };
  } catch (thrown) {
    const failure =
      thrown instanceof LabFailure
        ? thrown
        : new LabFailure({ test, violation: testError(thrown) });
    const isBrief =
      briefAboveEvents !== undefined &&
      (test.kind !== 'example' || failure.ran.events > briefAboveEvents);
    const how = { seed, faultSet, maxEvents, states, traceDir, cite, program, labWord, isBrief };
    // The runs that shrank the case are no drawn cases.
    const drawn =
      (failure.counterexample ?? failure.input ?? failure.walk)?.run ?? failure.ran.runs;
    const runsBefore = failure.counterexample?.runsBefore;
    const counts = runsBefore === undefined ? { runs: drawn } : { runs: runsBefore, storms: drawn };
    return {
      report: { ...failure.ran, ...counts },
      failure: await reportFailure(test, subject, failure, how),
    };
  }
}

/** Adds up the totals of two runs of a test. */
function sumOfReports(one: RunReport, other: RunReport): RunReport {
  const kinds = { ...one.drawn?.kinds };
  for (const [kind, cases] of Object.entries(other.drawn?.kinds ?? {}))
    kinds[kind] = (kinds[kind] ?? 0) + cases;
  return {
    ...other,
    ...(one.isOverLimit && { isOverLimit: true }),
    ...(other.drawn && { drawn: { ...other.drawn, kinds } }),
    runs: one.runs + other.runs,
    ...(one.storms !== undefined && { storms: one.storms + (other.storms ?? 0) }),
    clusters: one.clusters + other.clusters,
    events: one.events + other.events,
    operations: one.operations + other.operations,
    faults: one.faults + other.faults,
    fingerprint: combineFingerprints(one.fingerprint, other.fingerprint),
  };
}

function isShort({ kind }: LabTest, { events }: RunReport): boolean {
  return kind === 'property' || (kind === 'example' && events <= 1000);
}

function isContinuousIntegration(): boolean {
  const { CI = '' } = process.env;
  return CI !== '' && CI !== '0' && CI !== 'false';
}
