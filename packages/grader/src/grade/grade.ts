import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { LabTest } from '@netsplit/harness';
import { type Language, LANGUAGES } from '@netsplit/languages/language';
import { languageOfSubmission, type Submission, takeIn } from '../intake/intake.ts';
import { IntakeRefused } from '../intake/refusal.ts';
import { JAIL_LIMITS, type JailLimits, PROGRAM_LIMITS } from '../jail/limits.ts';
import type { JailScripts } from '../jail/scripts.ts';
import { runsSameInSeparateProcesses } from './shared-memory.ts';
import { directHosts, jailHosts, type OpenHost, programHosts } from './code-host.ts';
import { submissionBudgetMs, USUAL_RUNS, withTimeForCases } from './effort.ts';
import { expectParsable } from './parse-check.ts';
import { type SeedRun, TestRunner } from './test-runner.ts';
import { stage } from './stage.ts';
import { type StoryOptions, tellStories } from './story.ts';
import { findUnrepeated, UNREPEATED } from './unrepeated.ts';
import { PASSED, type Verdict } from './verdict.ts';
import { type Explanation, explainLoadFailure } from './explanation.ts';

export interface GradeOptions {
  /** The path of the hand-in, or the submission read from it. */
  readonly submission: string | Submission;
  /** The grader's own folder of the lab. */
  readonly labDir: string;
  readonly lab: string;
  /** The tests to run, in the order of the report. */
  readonly tests: readonly LabTest[];
  /** Each test must pass with every seed. */
  readonly seeds: readonly number[];
  /** Cases that a property draws; default 100. */
  readonly runs?: number;
  /** `direct` runs the code in this process with your rights, and marks every verdict as unsafe. Default `jail`. */
  readonly host?: 'jail' | 'direct';
  /** Languages that are accepted besides TypeScript. Their programs run only in the jail. Default none. */
  readonly languages?: readonly Language[] | undefined;
  readonly limits?: Partial<JailLimits>;
  /** Processor time for the whole submission. Default 15 minutes, and more with more seeds or cases than usual. */
  readonly budgetMs?: number;
  /**
   * Processor time in stopped tests after which grading throws `GradingYielded`, so that other submissions go first. Default
   * never.
   */
  readonly yieldsAfterMs?: number | undefined;
  /** Number of tests that advance together. Default 16. */
  readonly atOnce?: number;
  /** Number of passed tests that run again with a process for each node. Default 1. */
  readonly samples?: number;
  readonly signal?: AbortSignal;
  /** Receives a report of each failure, as `netsplit test` writes it. If omitted, none are made. */
  readonly stories?: StoryOptions;
  /** Replaces the jail's programs. Tests use it to simulate code that has escaped from its realm. */
  readonly programs?: JailScripts;
}

/** The result of grading one submission. */
export interface Graded {
  /** Undefined if it was refused. */
  readonly submission: Submission | undefined;
  /** Why nothing ran, for the student: the submission was refused or cannot be loaded. */
  readonly problem: string | undefined;
  /** One verdict for each test, in their order. */
  readonly verdicts: readonly Verdict[];
}

/** In measurements, more tests at once were not faster. */
const AT_ONCE = 16;

/**
 * Grades one submission. Whatever it contains or does becomes verdicts, one for each test, and never an error. Nothing
 * is installed, and no file or process remains.
 *
 * @example
 * const { verdicts } = await gradeSubmission({ submission: 'alice.zip', lab: 'raft', labDir, tests, seeds: [7, 8] });
 */
export async function gradeSubmission(options: GradeOptions): Promise<Graded> {
  let submission: Submission;
  try {
    submission =
      typeof options.submission === 'string'
        ? await takeIn(options.submission, options.lab)
        : options.submission;
  } catch (error) {
    if (!(error instanceof IntakeRefused)) throw error;
    return resultWithoutRun(options, undefined, 'not-run', {
      why: 'refused',
      message: error.message,
    });
  }
  const language = languageOfSubmission(submission);
  try {
    return await (language === undefined
      ? gradeTypeScript(options, submission)
      : gradeProgram(options, submission, language));
  } catch (error) {
    const explanation = explainLoadFailure(error);
    if (explanation === undefined) throw error;
    const status = explanation.why === 'machine' ? 'error' : 'failed';
    return resultWithoutRun(options, submission, status, explanation);
  }
}

async function gradeTypeScript(options: GradeOptions, submission: Submission): Promise<Graded> {
  const { host = 'jail', limits, labDir, programs } = options;
  const staged = stage(submission, labDir);
  try {
    await expectParsable(submission, staged.labDir, labDir);
    const open = await (host === 'direct'
      ? directHosts(staged, labDir)
      : jailHosts(
          staged,
          labDir,
          { ...withTimeForCases(JAIL_LIMITS, options.runs), ...limits },
          programs,
        ));
    return await gradeWith(options, submission, open);
  } finally {
    staged.clear();
  }
}

async function gradeProgram(
  options: GradeOptions,
  submission: Submission,
  language: Language,
): Promise<Graded> {
  const { host = 'jail', languages = [], limits, labDir } = options;
  if (host === 'direct' || !languages.includes(language)) {
    const reason =
      host === 'direct'
        ? 'is graded only in the jail'
        : `this grading does not accept (--languages ${language})`;
    const message = `The submission is a program in ${LANGUAGES[language].title}, which ${reason}.`;
    return resultWithoutRun(options, submission, 'not-run', { why: 'refused', message });
  }
  const open = await programHosts(submission, language, labDir, {
    ...withTimeForCases(PROGRAM_LIMITS, options.runs),
    ...limits,
  });
  // A program's nodes run in separate processes in every test, so no sample has to run again.
  return gradeWith({ ...options, samples: 0 }, submission, open);
}

async function gradeWith(
  options: GradeOptions,
  submission: Submission,
  open: OpenHost,
): Promise<Graded> {
  const { tests, seeds, runs = USUAL_RUNS, atOnce = AT_ONCE, signal } = options;
  const { budgetMs = submissionBudgetMs(seeds.length, runs) } = options;
  const settings = { runs, atOnce, budgetMs, isCancelled: () => signal?.aborted === true };
  const runner = new TestRunner(open, { ...settings, yieldsAfterMs: options.yieldsAfterMs });
  let bySeed: readonly ReadonlyMap<string, SeedRun>[];
  try {
    bySeed = await runner.runAll(tests, seeds);
  } finally {
    runner.close();
  }
  const memorySharing = await findMemorySharing(options, submission, open, bySeed);
  // TypeScript with state outside its nodes is refused when it loads.
  const isProgram = languageOfSubmission(submission) !== undefined;
  const unrepeated = isProgram ? await findUnrepeated(open, tests, bySeed, settings) : undefined;
  if (options.stories !== undefined && signal?.aborted !== true) {
    await tellStories(open, options.stories, { tests, runs, bySeed, signal });
  }
  const verdicts = tests.map((test) => {
    const seedRuns = bySeed.flatMap((results) => results.get(test.id) ?? []);
    const verdict = verdictOf(options, submission, test, seedRuns, memorySharing.has(test.id));
    return unrepeated?.has(test.id) === true
      ? { ...verdict, message: `${verdict.message} ${UNREPEATED}` }
      : verdict;
  });
  return { submission, problem: undefined, verdicts };
}

/**
 * The tests that run differently with a process for each node. Checks a sample of the passed tests, and all of them
 * if one differs.
 */
async function findMemorySharing(
  { tests, seeds, samples = 1, host = 'jail', signal }: GradeOptions,
  { hash }: Submission,
  open: OpenHost,
  bySeed: readonly ReadonlyMap<string, SeedRun>[],
): Promise<ReadonlySet<string>> {
  const memorySharing = new Set<string>();
  const [seed] = seeds;
  if (host === 'direct' || seed === undefined) return memorySharing;
  const passed = tests.filter(
    ({ id, kind, input }) =>
      kind !== 'exhaustive' &&
      input === undefined &&
      bySeed.every((results) => results.get(id)?.verdict.status === 'passed'),
  );
  // The code and the secret seed choose the sample: students cannot predict it, and a regrade checks the same tests.
  const shuffled = passed
    .map((test) => ({
      test,
      at: createHash('sha256').update(`${hash} ${seed} ${test.id}`).digest('hex'),
    }))
    .sort((one, other) => (one.at < other.at ? -1 : 1))
    .map(({ test }) => test);
  let left = samples;
  for (const test of shuffled) {
    if (left === 0 || signal?.aborted === true) break;
    const isSame = await runsSameInSeparateProcesses(test, seed, open);
    if (isSame === undefined) continue;
    if (isSame) left -= 1;
    else {
      memorySharing.add(test.id);
      left = Infinity;
    }
  }
  return memorySharing;
}

function verdictOf(
  options: GradeOptions,
  submission: Submission,
  test: LabTest,
  seedRuns: readonly SeedRun[],
  isSharing: boolean,
): Verdict {
  const worst = ['error', 'failed', 'not-run'] as const;
  const status = isSharing
    ? 'failed'
    : (worst.find((status) => seedRuns.some(({ verdict }) => verdict.status === status)) ??
      'passed');
  const explanation = isSharing
    ? SHARING
    : seedRuns.find(({ verdict }) => verdict.status === status)?.explanation;
  const reservation = seedRuns.find((run) => run.reservation !== undefined)?.reservation;
  const sum = (of: (run: SeedRun) => number): number =>
    seedRuns.reduce((total, run) => total + of(run), 0);
  return {
    ...verdictHead(options, submission, test),
    status,
    ...(explanation ?? { message: reservation ?? PASSED }),
    seeds: seedRuns.map(({ verdict }) => verdict),
    fingerprint: combined(seedRuns.map(({ verdict }) => verdict.fingerprint)),
    cost: {
      ms: Math.round(sum(({ ms }) => ms)),
      cpuMs: sum(({ cpuMs }) => cpuMs),
      events: sum(({ verdict }) => verdict.events),
    },
  };
}

const SHARING: Explanation = {
  why: 'shared-memory',
  message:
    'The code behaves differently when each node has its own process: its nodes share memory instead of sending messages.',
};

function resultWithoutRun(
  options: GradeOptions,
  submission: Submission | undefined,
  status: Verdict['status'],
  explanation: Explanation,
): Graded {
  const verdicts = withoutRun(options, submission, status, explanation);
  return { submission, problem: explanation.message, verdicts };
}

/** Makes one verdict for all tests, if none could run. */
export function withoutRun(
  options: Pick<GradeOptions, 'lab' | 'host'> & {
    readonly tests: readonly Pick<LabTest, 'id' | 'part'>[];
  },
  submission: Pick<Submission, 'hash'> | undefined,
  status: Verdict['status'],
  explanation: Explanation,
): readonly Verdict[] {
  return options.tests.map((test): Verdict => ({
    ...verdictHead(options, submission, test),
    status,
    ...explanation,
    seeds: [],
    fingerprint: '',
    cost: { ms: 0, cpuMs: 0, events: 0 },
  }));
}

function verdictHead(
  { lab, host = 'jail' }: Pick<GradeOptions, 'lab' | 'host'>,
  submission: Pick<Submission, 'hash'> | undefined,
  { id, part }: Pick<LabTest, 'id' | 'part'>,
): Pick<
  Verdict,
  'netsplitVerdict' | 'submission' | 'lab' | 'test' | 'part' | 'host' | 'unsafe' | 'versions'
> {
  return {
    netsplitVerdict: 1,
    submission: submission?.hash ?? '',
    lab,
    test: id,
    part,
    host,
    unsafe: host === 'direct',
    versions: { grader: ownVersion(), node: process.versions.node },
  };
}

function combined(fingerprints: readonly string[]): string {
  if (fingerprints.every((fingerprint) => fingerprint === '')) return '';
  const hash = createHash('sha256').update(fingerprints.join(' ')).digest('hex');
  return hash.slice(0, 16);
}

let version: string | undefined;

function ownVersion(): string {
  if (version === undefined) {
    const file = new URL('../../package.json', import.meta.url);
    version = (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
  }
  return version;
}
