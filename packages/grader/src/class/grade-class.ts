import { basename } from 'node:path';
import { isHashOfLab } from '@netsplit/harness/host';
import { type CrewEvent, runCrew } from './crew.ts';
import type { Handed, LeftOut } from '../intake/class-files.ts';
import { variantProblem } from '../intake/variant.ts';
import { findClass, takeInHandIn } from './hand-ins.ts';
import type { Job } from './attempts.ts';
import { otherTestsCheck } from './other-tests.ts';
import { GradingQueue, type RoundProgress } from './queue.ts';
import { withOtherLateMark } from './late-mark.ts';
import { changedByExport } from './later-export.ts';
import { repeatedCode } from './repeated-code.ts';
import type { FoundHandIn, KeptHandIn, KeptRound } from './kept.ts';
import type { ClassStore } from './store.ts';
import { beginIntake, endIntake } from './unfinished-intake.ts';

/** An event of a submission, with the progress of its round. */
export type WorkerEvent =
  | (Extract<CrewEvent, { job: Job }> & { readonly progress: RoundProgress })
  | Exclude<CrewEvent, { job: Job }>;

/** An event while a class is graded. */
export type ClassEvent =
  | WorkerEvent
  | { readonly kind: 'taken-in'; readonly handIn: KeptHandIn; readonly of: number }
  /** A file that is no solution was ignored. */
  | { readonly kind: 'left-out'; readonly path: string; readonly why: string }
  /** Hand-ins of students who had other tests than these. Reported before anything runs. */
  | { readonly kind: 'other-tests'; readonly handIns: readonly KeptHandIn[] }
  | { readonly kind: 'progress'; readonly progress: RoundProgress };

export interface GradeClassOptions {
  readonly store: ClassStore;
  readonly round: KeptRound;
  /** Archives, folders, or folders of them. If empty, only earlier hand-ins are graded. */
  readonly paths: readonly string[];
  readonly labDir: string;
  /** The term whose variant of the lab is graded. */
  readonly variant?: string | undefined;
  /** The `variantKey` of the staff's handout. */
  readonly variantKey?: string | undefined;
  /** Submissions graded at once: each has a process of its own. */
  readonly jobs: number;
  /** The titles of readings by their ids. Without them, a story cites a reading by its id. */
  readonly workTitles?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
  readonly onEvent?: (event: ClassEvent) => void;
  readonly leaseMs?: number;
}

/** The result of {@link gradeClass}. */
export interface GradedClass {
  readonly handIns: readonly KeptHandIn[];
  readonly progress: RoundProgress;
  /** Whether everything that was handed in is graded. */
  readonly isWhole: boolean;
}

/**
 * Takes in a class and grades it. Called again after an interruption, it keeps all earlier verdicts and grades the rest,
 * new hand-ins included.
 */
export async function gradeClass(options: GradeClassOptions): Promise<GradedClass> {
  const { store, round, signal, onEvent = () => {} } = options;
  const queue = await GradingQueue.open(store);
  try {
    await takeInClass(options, queue);
    const progress = async (): Promise<RoundProgress> => {
      const now = await queue.progress(round);
      onEvent({ kind: 'progress', progress: now });
      return now;
    };
    await progress();
    await runCrew({
      ...options,
      queue,
      rounds: () => Promise.resolve([round]),
      isOver: async () => {
        const { gradings, finished } = await progress();
        return finished === gradings;
      },
      labDirOf: () => options.labDir,
      onEvent: async (event) => onEvent(await withProgress(event, queue)),
    });
    const ended = await progress();
    return {
      handIns: await store.handIns(round),
      progress: ended,
      isWhole: ended.finished === ended.gradings && signal?.aborted !== true,
    };
  } finally {
    await queue.close();
  }
}

/** Takes in all hand-ins, and reports those made for other tests before anything runs. */
async function takeInClass(
  {
    store,
    round,
    paths,
    labDir,
    variant,
    variantKey,
    signal,
    onEvent = () => {},
  }: GradeClassOptions,
  queue: GradingQueue,
): Promise<void> {
  const { lab } = round.round;
  const found = await findClass(paths, lab);
  try {
    const leaveOut = async (files: readonly LeftOut[]): Promise<void> => {
      await store.leaveOut(round, files);
      for (const { path, why } of files.filter(({ isUsual }) => isUsual !== true))
        onEvent({ kind: 'left-out', path, why });
    };
    await beginIntake(store, round, paths);
    await leaveOut(found.leftOut);
    const before = await store.handIns(round);
    // The hand-ins that came from an earlier round have no grading yet.
    const carried = round.settings.from === undefined ? [] : before;
    for (const hash of new Set(carried.map(({ submission }) => submission)))
      if (hash !== '') await queue.askFirst(round, hash);
    const kept = new Map(before.map((handIn) => [handIn.id, handIn]));
    const lastOf = new Map(found.submissions.map((handedIn) => [handedIn.name, handedIn]));
    const differing: KeptHandIn[] = [];
    const hadOtherTests = otherTestsCheck(labDir);
    for (const handedIn of found.submissions) {
      if (signal?.aborted === true) return;
      const taken = refuseOtherVariant(await takeInHandIn(handedIn, lab), variant, variantKey);
      await store.leaveOut(round, filesOutsideSolution(handedIn, taken));
      let handIn = earlierRecord(taken, before) ?? (await store.addHandIn(round, taken));
      kept.set(handIn.id, handIn);
      const marked = withOtherLateMark(taken, before);
      if (marked !== undefined) await store.markLate(round, marked, taken.isLate === true);
      if (handIn.path !== taken.path) await store.leaveOut(round, repeatedFiles(taken, handIn));
      if (lastOf.get(handedIn.name) === handedIn) {
        const theirs = [...kept.values()].filter(({ student }) => student === taken.student);
        const { after, why } = repeatedCode(taken.path, handIn, theirs) ?? {};
        if (after !== undefined) handIn = await store.addHandIn(round, taken, after);
        if (why !== undefined) await leaveOut([{ path: taken.path, why }]);
      }
      if (hadOtherTests(taken)) differing.push(handIn);
      if (handIn.submission !== '') await queue.askFirst(round, handIn.submission);
      onEvent({ kind: 'taken-in', handIn, of: found.submissions.length });
    }
    for (const [handIn, change] of changedByExport(found.submissions, before))
      await store.followExport(round, handIn, change);
    await endIntake(store, round, paths);
    if (differing.length > 0) onEvent({ kind: 'other-tests', handIns: differing });
  } finally {
    found.close();
  }
}

/** The files of a hand-in that is already kept under another path. */
function repeatedFiles(
  { path, files = [path] }: FoundHandIn,
  known: KeptHandIn,
): readonly LeftOut[] {
  const why = `it repeats hand-in ${known.attempt} of ${known.student}`;
  return files.map((file) => ({ path: file, why }));
}

/** Files that a student handed in beside the solution, such as a report. */
function filesOutsideSolution({ pieces = [] }: Handed, { files }: FoundHandIn): readonly LeftOut[] {
  if (files === undefined) return [];
  return pieces
    .filter(({ path }) => !files.includes(path))
    .map(({ path }) => ({ path, why: 'it is no part of the solution' }));
}

/**
 * Finds a hand-in that an earlier version kept under another name. Without this, the student would
 * have it twice.
 */
function earlierRecord(
  { path, submission, handedInAt, student }: FoundHandIn,
  before: readonly KeptHandIn[],
): KeptHandIn | undefined {
  return before.find(
    (handIn) =>
      handIn.path === path &&
      handIn.submission === (submission?.hash ?? '') &&
      handIn.student !== student &&
      (handIn.handedInAt === undefined || handIn.handedInAt === handedInAt) &&
      isNamedAfterFile(handIn),
  );
}

/** False for students who handed in together: they share one path, which names at most one of them. */
function isNamedAfterFile({ path, student }: KeptHandIn): boolean {
  return basename(path).startsWith(student);
}

function refuseOtherVariant(
  taken: FoundHandIn,
  variant?: string,
  variantKey?: string,
): FoundHandIn {
  const problem = variantProblem(taken.submission, variant, variantKey);
  return problem === undefined ? taken : { ...taken, submission: undefined, problem };
}

/** Reads the progress after each event, because other workers change it, too. */
async function withProgress(event: CrewEvent, queue: GradingQueue): Promise<WorkerEvent> {
  if (event.kind === 'taken-over') return event;
  return { ...event, progress: await queue.progress(event.job.round) };
}

export interface ServeOptions {
  readonly store: ClassStore;
  /** The name of the only round to serve. Default: all. */
  readonly round?: string | undefined;
  /** The folder of a round's lab on this machine; undefined if it has none of that name. */
  readonly findLab: (round: KeptRound) => string | undefined;
  readonly jobs: number;
  /** The titles of readings by their ids. Without them, a story cites a reading by its id. */
  readonly workTitles?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
  readonly onEvent?: (event: WorkerEvent) => void;
  /** Called once for each round that this machine cannot serve. */
  readonly onUnserved?: (round: string, why: string) => void;
  readonly leaseMs?: number;
  /** Return when all rounds are done instead of waiting for more. */
  readonly isDoneWhenIdle?: boolean;
}

/** How long the list of rounds is cached. */
const ROUNDS_MS = 2000;

/** Grades the waiting submissions of every round whose lab this machine has in the same version. */
export async function serveClasses(options: ServeOptions): Promise<void> {
  const { store, findLab, onEvent = () => {}, onUnserved = () => {} } = options;
  const { isDoneWhenIdle = false } = options;
  const queue = await GradingQueue.open(store);
  const labs = new Map<number, string>();
  const unserved = new Set<string>();
  let known: readonly KeptRound[] = [];
  let knownAt = -Infinity;
  const rounds = async (): Promise<readonly KeptRound[]> => {
    if (performance.now() - knownAt < ROUNDS_MS) return known;
    const all = await store.rounds();
    known = all.filter((kept) => {
      const { id, round, settings } = kept;
      if (options.round !== undefined && round.name !== options.round) return false;
      const labDir = findLab(kept);
      const why =
        labDir === undefined
          ? `this machine has no lab ${round.lab}; name its folder with --lab`
          : isHashOfLab(round.labHash, labDir, settings.hidden)
            ? undefined
            : `the lab ${round.lab} on this machine differs: use the version of the course that the round began with`;
      if (why === undefined && labDir !== undefined) labs.set(id, labDir);
      if (why !== undefined && !unserved.has(round.name)) {
        unserved.add(round.name);
        onUnserved(round.name, why);
      }
      return why === undefined;
    });
    knownAt = performance.now();
    return known;
  };
  try {
    await runCrew({
      ...options,
      queue,
      rounds,
      isOver: async () => {
        if (!isDoneWhenIdle) return false;
        const all = await Promise.all((await rounds()).map((round) => queue.progress(round)));
        return all.every(({ gradings, finished }) => gradings === finished);
      },
      labDirOf: ({ id, round }) => labs.get(id) ?? round.lab,
      onEvent: async (event) => onEvent(await withProgress(event, queue)),
    });
  } finally {
    await queue.close();
  }
}
