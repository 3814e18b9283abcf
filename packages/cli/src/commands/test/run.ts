import { rmSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Lab, TestVerdict } from '@netsplit/course';
import type {
  CheckCache,
  FaultSetName,
  LabTest,
  RunProgress,
  Subject,
  TestResult,
} from '@netsplit/harness';
import { testsHash } from '@netsplit/harness/tests-hash';
import type { Context } from '../../command.ts';
import { hasFailed, type SessionVerdict } from '../../runs/saved-sessions.ts';
import type { Desk } from '../../workspace/desk.ts';
import { failuresOf, homeOf } from '../../workspace/desk.ts';
import { keptFolderOf } from '../../workspace/last-program.ts';
import { citationFrom } from '../../workspace/lab-code.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { type CodeSource, isProgram } from '../../workspace/code-under-test.ts';
import type { SessionData } from '../../threads/run-test.ts';
import type { SentResult } from '../../threads/sent-result.ts';
import type { SharedWork } from '../../threads/share-out.ts';
import { failureFile } from '../../runs/latest-failure.ts';
import { type Effort, effortOf } from './effort.ts';
import { hasEnoughEndless } from './endless-runs.ts';
import type { Haste } from './one-test.ts';
import { emptyLeads } from './side-failures.ts';

/** A run of some of a lab's tests on one subject. */
export interface TestSession {
  readonly lab: Lab;
  readonly tests: readonly LabTest[];
  readonly subject: Subject;
  readonly source: CodeSource;
  readonly checks?: CheckCache;
  readonly seed?: number;
  /** How many seeds each test runs with. */
  readonly repeat?: number;
  readonly runs?: number;
  /** Runs each test twice and compares the runs. */
  readonly twice?: boolean;
  readonly faultSet?: FaultSetName;
  /** A run with more events fails. */
  readonly maxEvents?: number;
  /** The number of states that each search may try. */
  readonly states?: number;
  /** Keep traces of failures, and verdicts in the student's progress. */
  readonly keep: boolean;
  /** Called with a failure that is known before earlier tests have ended. */
  readonly onEarlyFailure?: (result: TestResult) => void;
  /** How many tests may run at once; default: one after another. */
  readonly jobs?: number;
  /** Leaves out the remaining tests once a few have met code that does not end. */
  readonly stopsAtEndlessRuns?: boolean;
  /** The time at which the code was read, in ISO 8601. */
  readonly readAt?: string;
  /** Ends the session after the next result. */
  readonly signal?: AbortSignal | undefined;
  /** Only the clearest failure is printed, so the tests after it get less effort. */
  readonly showsOne?: boolean;
}

/** Wrong code may flood the network in dozens of tests. The report of the first must not wait for them all. */
const HURRY_AFTER_SECONDS = 30;

/** Runs tests. Yields the results in the order of the tests, each as soon as all before it are there. */
export async function* runSession(
  session: TestSession,
  desk: Desk,
  terminal: Terminal,
): AsyncGenerator<TestResult> {
  const { lab, tests, subject, source, keep, jobs = 1 } = session;
  const { seed, repeat, runs, faultSet, maxEvents, states, twice, onEarlyFailure } = session;
  const order = quickestFirst(tests);
  const traceDir = keep ? failuresOf(lab) : undefined;
  const labWord = desk.wordFor(lab);
  // TypeScript with a global variable is refused when it loads. In a program only a second run shows one.
  // With --patience, that run would stop at each breakpoint again.
  const twiceIfShort = isProgram(source) && source.limitMs === undefined;
  const how = {
    seed,
    repeat,
    runs,
    faultSet,
    maxEvents,
    states,
    twice,
    twiceIfShort,
    traceDir,
    labWord,
  };
  const catalogue = desk.catalogue();
  const data: SessionData = {
    labDir: lab.dir,
    source,
    codeHash: subject.codeHash,
    checks: session.checks,
    tests: order.map(({ id }) => id),
    how,
    haste: hasteOf(session),
    catalogue,
  };
  const { DEFAULT_RUNS } = await import('@netsplit/harness');
  const { runOneTest } = await import('./one-test.ts');
  const { shareOut } = await import('../../threads/share-out.ts');
  const { fromSent } = await import('../../threads/sent-result.ts');
  let ended = 0;
  const cite = citationFrom(catalogue);
  const work: SharedWork<SentResult | undefined> = {
    pieces: tests.length,
    threads: jobs,
    task: { module: new URL('../../threads/run-test.ts', import.meta.url), data },
    runPiece: async (piece) => {
      // A test blocks the thread while it runs: let the type check and the keyboard have a turn.
      await setImmediate();
      const place = `${ended + 1} of ${tests.length}`;
      const onProgress = progressLine(place, repeat === undefined ? 'runs' : 'seeds', terminal);
      const due = order[piece];
      if (due === undefined) throw new Error(`no test ${piece}`);
      return runOneTest(due, { ...how, subject, cite, onProgress }, data.haste);
    },
  };
  const waiting = new Map<LabTest, TestResult>();
  let yielded = 0;
  for await (const [piece, carried] of shareOut(work)) {
    terminal.clearStatus();
    if (session.signal?.aborted === true) return;
    ended += 1;
    const test = order[piece];
    if (test === undefined || carried === undefined) continue;
    const result = fromSent(carried, test);
    if (keep && !isStoppedThoughSolved(result, session, desk))
      keepVerdict(
        result,
        { ...session, effort: effortOf(result, session, DEFAULT_RUNS) },
        desk,
        terminal,
      );
    waiting.set(test, result);
    for (let next = tests[yielded]; next !== undefined; next = tests[yielded]) {
      const due = waiting.get(next);
      if (due === undefined) break;
      yielded += 1;
      yield due;
    }
    if (result.status === 'failed' && tests.indexOf(test) >= yielded) onEarlyFailure?.(result);
    if (session.stopsAtEndlessRuns === true && hasEnoughEndless(waiting.values())) break;
  }
  // These results have waited for tests that were left out.
  yield* tests.slice(yielded).flatMap((test) => waiting.get(test) ?? []);
}

/** Why a session has fewer results than tests. */
export function whyLeftOut(results: readonly TestResult[]): string {
  return hasEnoughEndless(results)
    ? 'each endless run takes seconds'
    : `an earlier test had failed, and ${HURRY_AFTER_SECONDS} seconds had passed`;
}

function hasteOf(session: TestSession): Haste | undefined {
  if (session.showsOne !== true || !canRecordLater(session)) return undefined;
  // A user who chooses the number of cases expects them all.
  const seconds = session.runs === undefined ? HURRY_AFTER_SECONDS : Infinity;
  return { leads: emptyLeads(session.tests), deadlineMs: Date.now() + seconds * 1000 };
}

/** Whether `step` can run a failure again from the student's progress, which keeps only its seed and its number of cases. */
function canRecordLater(session: TestSession): boolean {
  const { source, repeat, twice, faultSet, maxEvents, states } = session;
  return (
    source === 'src' &&
    [repeat, twice, faultSet, maxEvents, states].every((one) => one === undefined)
  );
}

/** Examples take milliseconds, the others seconds: most mistakes are known before the first property has run. */
function quickestFirst(tests: readonly LabTest[]): readonly LabTest[] {
  const isQuick = ({ kind }: LabTest): boolean => kind === 'example';
  return [...tests.filter(isQuick), ...tests.filter((test) => !isQuick(test))];
}

const REDRAW_MS = 100;

/** Returns a callback that shows the progress of a test in the status line. */
function progressLine(
  place: string,
  unit: 'runs' | 'seeds',
  terminal: Terminal,
): (test: LabTest, progress: RunProgress) => void {
  let drawn = performance.now();
  return ({ id, title }, { runs, of }) => {
    if (performance.now() - drawn < REDRAW_MS) return;
    drawn = performance.now();
    terminal.status(`  ${id} ${title} (${place}): ${runs} of ${of} ${unit}`);
  };
}

/** A limit that the user has lowered says nothing against code that has passed with the test's own. */
function isStoppedThoughSolved(
  { id, failure, isOverLimit }: TestResult,
  { lab, subject, maxEvents }: TestSession,
  desk: Desk,
): boolean {
  const violation = failure?.violation;
  const isStopped = violation?.kind === 'runaway' && violation.limit === 'events';
  if (maxEvents === undefined || !isStopped || isOverLimit === true) return false;
  const earlier = desk.progressOf(lab).read().labs[lab.name]?.tests[id];
  return (
    earlier?.status === 'passed' &&
    earlier.isEased !== true &&
    earlier.codeHash === subject.codeHash
  );
}

/** Stores a verdict right after its test, so that it is not lost when the command is stopped. */
function keepVerdict(
  result: TestResult,
  { lab, subject, source, seed = 1, effort, readAt }: TestSession & { readonly effort: Effort },
  desk: Desk,
  terminal: Terminal,
): void {
  const trace = result.failure?.traceFile;
  const seeds = Array.from({ length: result.seeds ?? 1 }, (_, index) => seed + index);
  const program = keptFolderOf(lab, source);
  const named = result.failedSeed ?? seed;
  const verdict: TestVerdict = {
    status: result.status,
    seed: named,
    passedSeeds: seeds.filter((other) => other !== named),
    runs: Math.round(result.runs / seeds.length),
    codeHash: subject.codeHash,
    testsHash: testsHashOf(lab, subject),
    isOfSrc: source === 'src',
    ...(program !== undefined && { program }),
    ...effort,
    at: new Date().toISOString(),
    ...(readAt !== undefined && { readAt }),
    ...(trace !== undefined && { trace: relative(homeOf(lab), trace) }),
  };
  tryToSave(terminal, () => {
    desk.progressOf(lab).record(lab.name, { [result.id]: verdict });
    // The trace of an older failure must not pass for this one.
    if (result.status === 'failed' && (trace ?? result.failure?.traceProblem) === undefined)
      rmSync(failureFile(lab, result.id), { force: true });
  });
}

/** Stores which saved sessions fail, for the commands that run none. */
export function keepSessionVerdicts(
  verdicts: readonly SessionVerdict[],
  { lab, subject: { codeHash }, repeat = 1 }: TestSession,
  { desk, terminal }: Context,
): void {
  if (verdicts.length === 0) return;
  const runs = verdicts.map((verdict) => ({
    name: basename(verdict.file, '.json'),
    hasFailed: hasFailed(verdict),
    codeHash,
    repeat,
  }));
  tryToSave(terminal, () => desk.progressOf(lab).recordSessions(lab.name, runs));
}

function tryToSave(terminal: Terminal, save: () => void): void {
  try {
    save();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    terminal.noticeOnce(
      `Your progress could not be saved (${reason}); the results below hold all the same.`,
    );
  }
}

/** By the code under test, so that the lab's files are read once for all its results. */
const testsHashes = new WeakMap<object, string>();

function testsHashOf({ dir }: TestSession['lab'], subject: object): string {
  const hash = testsHashes.get(subject) ?? testsHash(dir);
  testsHashes.set(subject, hash);
  return hash;
}
