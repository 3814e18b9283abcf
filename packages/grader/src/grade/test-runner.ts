import { setImmediate as nextEventLoopTurn } from 'node:timers/promises';
import { LabFailure, type LabTest, type RunReport } from '@netsplit/harness';
import type { CodeHost, OpenHost } from './code-host.ts';
import {
  CANNOT_COPY,
  type Explanation,
  explainFailure,
  explainEnd,
  reservationOf,
} from './explanation.ts';
import type { SeedVerdict } from './verdict.ts';

/** The result of one test with one seed. */
export interface SeedRun {
  readonly verdict: SeedVerdict;
  readonly explanation?: Explanation;
  /** Why a pass says less than it seems to. */
  readonly reservation?: string | undefined;
  /** Whether the test has used no seed, so that it would run the same with any other. */
  readonly isSeedless?: boolean;
  readonly ms: number;
  readonly cpuMs: number;
}

export interface RunSettings {
  readonly runs: number;
  /** Number of tests that advance together. */
  readonly atOnce: number;
  /** Processor time for the submission, in milliseconds. */
  readonly budgetMs: number;
  readonly isCancelled: () => boolean;
  /** Processor time in stopped tests after which other submissions go first. Default never. */
  readonly yieldsAfterMs?: number | undefined;
}

/** Several tests did not end, so other submissions go first. */
export class GradingYielded extends Error {
  override readonly name = 'GradingYielded';
}

/** The results of the tests with one seed. */
interface SeedResults {
  readonly seed: number;
  readonly byTest: Map<string, SeedRun>;
}

/** A test to run with a seed. */
interface PlannedRun {
  readonly test: LabTest;
  readonly results: SeedResults;
}

/** Whether a test runs its code only in clusters, which can advance together with others. */
const runsOnlyClusters = ({ kind, input }: LabTest): boolean =>
  kind !== 'exhaustive' && input === undefined;

/** A search takes no seed. If it never met a goal, a scene in virtual time has run too, which takes one. */
const hasOnlySearched = ({ explored, clusters }: RunReport): boolean =>
  explored !== undefined && explored.neverMet === undefined && clusters === 0;

/** Puts properties before other tests, so that tests that advance together take similar time. */
const groupedByKind = (tests: readonly LabTest[]): readonly LabTest[] => [
  ...tests.filter(({ kind }) => kind === 'property'),
  ...tests.filter(({ kind }) => kind !== 'property'),
];

/**
 * Runs tests with each seed, and opens hosts when needed. Tests of clusters run together. If the code must be stopped,
 * the unfinished tests run again one by one, so that each has its own result.
 */
export class TestRunner {
  readonly #open: OpenHost;
  readonly #settings: RunSettings;
  #host: CodeHost | undefined;
  #spentMs = 0;
  /** Processor time in stopped tests, in milliseconds. */
  #lostMs = 0;

  constructor(open: OpenHost, settings: RunSettings) {
    this.#open = open;
    this.#settings = settings;
  }

  /** Runs each test with each seed. Returns one map for each seed, from the test's id to its result. */
  async runAll(
    tests: readonly LabTest[],
    seeds: readonly number[],
  ): Promise<readonly ReadonlyMap<string, SeedRun>[]> {
    const resultsBySeed = seeds.map((seed): SeedResults => ({ seed, byTest: new Map() }));
    const host = await this.#runningHost();
    if (host.kind === 'jail') {
      const planned = groupedByKind(tests.filter(runsOnlyClusters)).flatMap((test) =>
        resultsBySeed.map((results): PlannedRun => ({ test, results })),
      );
      const { atOnce } = this.#settings;
      for (let at = 0; at < planned.length && !this.#isOver; at += atOnce) {
        await this.#runGroup(planned.slice(at, at + atOnce));
      }
    }
    for (const { seed, byTest } of resultsBySeed) {
      for (const test of tests.filter(({ id }) => !byTest.has(id))) {
        // Tests block the event loop. Let signal handlers run between two tests.
        await nextEventLoopTurn();
        const earlier = resultsBySeed.flatMap((results) => results.byTest.get(test.id) ?? []);
        byTest.set(test.id, this.#withoutRun(seed, earlier) ?? (await this.#runAlone(test, seed)));
        const { yieldsAfterMs = Infinity } = this.#settings;
        if (this.#lostMs >= yieldsAfterMs) throw new GradingYielded();
      }
    }
    return resultsBySeed.map(({ byTest }) => byTest);
  }

  close(): void {
    this.#closeHost();
  }

  get #isOver(): boolean {
    return this.#settings.isCancelled() || this.#spentMs >= this.#settings.budgetMs;
  }

  /** The result of a test that need not or cannot run with this seed. */
  #withoutRun(seed: number, earlier: readonly SeedRun[]): SeedRun | undefined {
    const same = earlier.find(({ isSeedless }) => isSeedless === true);
    if (same !== undefined) return { ...same, verdict: { ...same.verdict, seed }, ms: 0, cpuMs: 0 };
    if (
      earlier.some(({ explanation }) => ['time', 'hang', 'flood'].includes(explanation?.why ?? ''))
    ) {
      return notRunAgain(seed);
    }
    return this.#isOver ? this.#notRun(seed) : undefined;
  }

  /** Keeps the tests that ended before the code was stopped. */
  async #runGroup(planned: readonly PlannedRun[]): Promise<void> {
    const host = await this.#runningHost();
    const began = performance.now();
    const beganCpuMs = host.cpuMs;
    host.begin(true);
    const runs = await Promise.all(
      planned.map(async ({ test, results }) => {
        const run = await this.#run(test, results.seed, host);
        return host.ended === undefined ? { run, test, results } : undefined;
      }),
    );
    const cpuMs = host.cpuMs - beganCpuMs;
    this.#spentMs += cpuMs;
    if (host.ended?.why === 'time') this.#lostMs += cpuMs;
    const ms = (performance.now() - began) / planned.length;
    for (const ended of runs) {
      if (ended === undefined) continue;
      const cost = { ms, cpuMs: Math.round(cpuMs / planned.length) };
      ended.results.byTest.set(ended.test.id, { ...ended.run, ...cost });
    }
  }

  async #runAlone(test: LabTest, seed: number): Promise<SeedRun> {
    const host = await this.#runningHost();
    const began = performance.now();
    const beganCpuMs = host.cpuMs;
    const ownBefore = process.cpuUsage();
    host.begin(false);
    const run = await this.#run(test, seed, host);
    const cpuMs = host.cpuMs - beganCpuMs;
    this.#spentMs += Math.max(cpuMs, 1);
    // A flood costs the grader more time than its sender.
    if (host.ended?.why === 'flood') this.#spentMs += process.cpuUsage(ownBefore).user / 1000;
    const cost = { ms: performance.now() - began, cpuMs };
    const { ended } = host;
    if (ended?.why === 'time' || ended?.why === 'flood') this.#lostMs += cpuMs;
    if (ended === undefined || (ended.why === 'time' && run.explanation?.why === 'hang')) {
      return { ...run, ...cost };
    }
    // The end of the process explains the failure better than the test can.
    const { fingerprint, runs, events } = run.verdict;
    return {
      verdict: { seed, status: 'failed', fingerprint, runs, events },
      explanation: {
        ...explainEnd(ended.why),
        ...(run.explanation?.place && { place: run.explanation.place }),
      },
      ...cost,
    };
  }

  async #run(test: LabTest, seed: number, host: CodeHost): Promise<SeedRun> {
    const cost = { ms: 0, cpuMs: 0 };
    if (test.kind === 'exhaustive' && host.copies === false) {
      const verdict = { seed, status: 'failed', fingerprint: '', runs: 0, events: 0 } as const;
      return { verdict, explanation: CANNOT_COPY, ...cost };
    }
    try {
      const { runs } = this.#settings;
      const report = await test.run(host.subject, { seed, runs, shrink: false });
      const { fingerprint, events } = report;
      return {
        verdict: { seed, status: 'passed', fingerprint, runs: report.runs, events },
        reservation: reservationOf(report),
        isSeedless: hasOnlySearched(report),
        ...cost,
      };
    } catch (error) {
      if (!(error instanceof LabFailure)) return { ...this.#testError(seed, error), ...cost };
      const { fingerprint, runs, events } = error.ran;
      const explanation = explainFailure(error, test);
      const message = host.subject.reword?.(explanation.message) ?? explanation.message;
      return {
        verdict: { seed, status: 'failed', fingerprint, runs, events },
        explanation: { ...explanation, message },
        ...cost,
      };
    }
  }

  /** The test itself failed with an error: the grader's fault, not the student's. */
  #testError(seed: number, error: unknown): Pick<SeedRun, 'verdict' | 'explanation'> {
    const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return {
      verdict: { seed, status: 'error', fingerprint: '', runs: 0, events: 0 },
      explanation: {
        why: 'test-error',
        message: 'The test itself has an error. The staff will look at it.',
        detail,
      },
    };
  }

  #notRun(seed: number): SeedRun {
    const { isCancelled, budgetMs } = this.#settings;
    const seconds = Math.round(budgetMs / 1000);
    return {
      verdict: { seed, status: 'not-run', fingerprint: '', runs: 0, events: 0 },
      explanation: isCancelled()
        ? { why: 'cancelled', message: 'The grading was stopped before this test.' }
        : {
            why: 'budget',
            message: `The tests before it took all of the ${seconds} seconds of processor time that a submission has.`,
          },
      ms: 0,
      cpuMs: 0,
    };
  }

  async #runningHost(): Promise<CodeHost> {
    if (this.#host?.ended !== undefined) this.#closeHost();
    this.#host ??= await this.#open();
    return this.#host;
  }

  #closeHost(): void {
    this.#host?.close();
    this.#host = undefined;
  }
}

/** The verdict of a seed that is skipped, because the code had to be stopped with an earlier one. */
function notRunAgain(seed: number): SeedRun {
  return {
    verdict: { seed, status: 'not-run', fingerprint: '', runs: 0, events: 0 },
    explanation: {
      why: 'time',
      message: 'It did not end with an earlier seed, so it was not run with this one.',
    },
    ms: 0,
    cpuMs: 0,
  };
}
