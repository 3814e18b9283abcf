import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { submissionBudgetMs } from '../grade/effort.ts';
import { GradingProcess, type Outcome } from './process/grading-process.ts';
import type { Job } from './attempts.ts';
import { WORK_FOLDER } from './heartbeat.ts';
import type { GradingQueue } from './queue.ts';
import type { KeptRound } from './kept.ts';
import type { ClassStore } from './store.ts';

/** An event while a class is graded. */
export type CrewEvent =
  | { readonly kind: 'began'; readonly job: Job }
  | {
      readonly kind: 'graded';
      readonly job: Job;
      readonly passed: number;
      readonly tests: number;
      readonly ms: number;
    }
  /** The attempt failed; another one follows. */
  | { readonly kind: 'again'; readonly job: Job; readonly why: string }
  | { readonly kind: 'given-up'; readonly job: Job; readonly why: string }
  /** Its tests do not end, so the other submissions go first. */
  | { readonly kind: 'postponed'; readonly job: Job }
  /** Workers were lost; their submissions wait again. */
  | { readonly kind: 'taken-over'; readonly submissions: number };

export interface CrewOptions {
  readonly store: ClassStore;
  readonly queue: GradingQueue;
  /** The rounds to grade. Called again from time to time. */
  readonly rounds: () => Promise<readonly KeptRound[]>;
  /** Whether all work is done. Called when no submission waits. */
  readonly isOver: () => Promise<boolean>;
  /** The folder of a round's lab on this machine. */
  readonly labDirOf: (round: KeptRound) => string;
  /** The titles of readings by their ids. Without them, a story cites a reading by its id. */
  readonly workTitles?: Readonly<Record<string, string>>;
  /** Number of grading processes; 0 waits for other workers to do the work. */
  readonly jobs: number;
  /** Stops the crew. Submissions under way go back to the queue. */
  readonly signal?: AbortSignal;
  /** The next submission waits until this promise resolves. */
  readonly onEvent?: (event: CrewEvent) => Promise<void>;
  /** Time without a heartbeat after which a worker counts as lost. Default 30 s. */
  readonly leaseMs?: number;
}

/** This machine cannot grade: several submissions in a row failed, or its temporary folder is gone. */
export class CrewInTrouble extends Error {
  override readonly name = 'MachineError';
  readonly hint =
    'Verdicts are kept. See npx netsplit doctor --grading, then run the same command again.';
}

const LEASE_MS = 30_000;
const POLL_MS = 300;
/** Time for this process to notice a signal that has ended a grading process. */
const SIGNAL_MS = 1000;
/** Submissions after which a grading process is replaced, so that leaks do not add up. */
const SUBMISSIONS_A_PROCESS = 25;
/** Real time as a multiple of a submission's budget: the last resort against a hang that no other limit catches. */
const MOST_BUDGETS = 16;
/** A longer timer of Node fires at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;
/** Processor time in stopped tests after which other submissions go first: about five such tests. */
const YIELD_AFTER_MS = 10_000;
/** Failures of different submissions in a row that show a fault of this machine. */
const MOST_TROUBLES = 3;

/** Takes submissions from the queue and grades them, until there are none or it is stopped. */
export async function runCrew(options: CrewOptions): Promise<void> {
  const crew = new Crew(options);
  await crew.run();
}

class Crew {
  readonly #options: CrewOptions;
  readonly #folder = join(tmpdir(), WORK_FOLDER + randomBytes(8).toString('hex'));
  readonly #stop = new AbortController();
  readonly #troubled = new Set<string>();
  readonly #running = new Set<GradingProcess>();

  constructor(options: CrewOptions) {
    this.#options = options;
  }

  async run(): Promise<void> {
    const { jobs, signal, queue, store, leaseMs = LEASE_MS } = this.#options;
    const stop = (): void => {
      this.#stop.abort();
      for (const running of this.#running) void running.kill();
    };
    signal?.addEventListener('abort', stop, { once: true });
    if (signal?.aborted === true) stop();
    try {
      // Recorded before it exists, so that another worker finds it whenever this one is killed.
      await queue.worksIn(this.#folder, leaseMs);
      mkdirSync(this.#folder, { mode: 0o700 });
      await this.#takeOver();
      const slots = jobs === 0 ? [this.#wait()] : Array.from({ length: jobs }, () => this.#work());
      const beating = store.database.kind === 'server' ? this.#beat(leaseMs) : Promise.resolve();
      // The first process that fails stops the others.
      const guarded = slots.map((slot) => slot.catch((error: unknown) => (stop(), error)));
      const ended = await Promise.all(guarded);
      stop();
      await beating;
      const failed = ended.find((error) => error !== undefined);
      if (failed !== undefined) throw failed as Error;
    } finally {
      signal?.removeEventListener('abort', stop);
      for (const running of this.#running) await running.kill();
      rmSync(this.#folder, { recursive: true, force: true });
    }
  }

  get #isStopped(): boolean {
    return this.#stop.signal.aborted;
  }

  /** Grades submissions one by one, in a process that is replaced from time to time. */
  async #work(): Promise<void> {
    let own: { process: GradingProcess; round: number; left: number } | undefined;
    try {
      while (!this.#isStopped) {
        const job = await this.#next();
        if (job === undefined) {
          if (await this.#options.isOver()) return;
          await this.#pause(POLL_MS);
          continue;
        }
        await this.#tell({ kind: 'began', job });
        if (own !== undefined && (own.round !== job.round.id || own.left === 0)) {
          await this.#end(own.process);
          own = undefined;
        }
        const began = performance.now();
        let outcome: Outcome;
        if (own === undefined) {
          const started = await this.#start(job.round);
          if (started instanceof GradingProcess) {
            own = { process: started, round: job.round.id, left: SUBMISSIONS_A_PROCESS };
            outcome = await this.#grade(started, job);
          } else outcome = started;
        } else outcome = await this.#grade(own.process, job);
        if (outcome.kind === 'crashed') {
          if (own !== undefined) await this.#end(own.process);
          own = undefined;
        } else if (own !== undefined) own.left -= 1;
        await this.#settle(job, outcome, performance.now() - began);
      }
    } finally {
      if (own !== undefined) await this.#end(own.process);
    }
  }

  async #wait(): Promise<void> {
    while (!this.#isStopped && !(await this.#options.isOver())) await this.#pause(POLL_MS);
  }

  async #next(): Promise<Job | undefined> {
    for (const round of await this.#options.rounds()) {
      const job = await this.#options.queue.take(round);
      if (job !== undefined) return job;
    }
    return undefined;
  }

  async #start(kept: KeptRound): Promise<GradingProcess | Outcome> {
    const { round, settings } = kept;
    const { lab, tests, seeds, runs } = round;
    const started = await GradingProcess.start({
      lab,
      labDir: this.#options.labDirOf(kept),
      hiddenModule: settings.hidden,
      tests: tests.map(({ id }) => id),
      seeds,
      runs,
      host: settings.host,
      languages: settings.languages,
      stories: round.isExam ? 0 : (settings.stories ?? 0),
      workTitles: this.#options.workTitles ?? {},
      hiddenIds: tests.filter(({ isHidden }) => isHidden).map(({ id }) => id),
      folder: this.#folder,
    });
    if (started instanceof GradingProcess) {
      this.#running.add(started);
      if (this.#isStopped) await started.kill();
    }
    return started;
  }

  async #end(process: GradingProcess): Promise<void> {
    this.#running.delete(process);
    await process.kill();
  }

  async #grade(process: GradingProcess, job: Job): Promise<Outcome> {
    const submission = await this.#options.store.submission(job.round, job.submission);
    // The student's data was deleted meanwhile.
    if (submission === undefined) return { kind: 'graded', verdicts: [], stories: [] };
    const { seeds, runs } = job.round.round;
    const mostMs = MOST_BUDGETS * submissionBudgetMs(seeds.length, runs);
    const alarm = setTimeout(() => void process.kill(), Math.min(mostMs, LONGEST_TIMER_MS));
    try {
      const yieldsAfterMs = (await this.#options.queue.mayWait(job)) ? YIELD_AFTER_MS : undefined;
      return await process.grade({ submission, tests: job.tests, yieldsAfterMs });
    } finally {
      clearTimeout(alarm);
    }
  }

  async #settle(job: Job, outcome: Outcome, ms: number): Promise<void> {
    const { queue } = this.#options;
    // A signal that stops the crew also ends grading processes and jails. Their end must not count against a submission.
    await this.#pause(outcome.kind === 'crashed' || outcome.kind === 'trouble' ? SIGNAL_MS : 0);
    if (this.#isStopped) {
      await queue.giveBack(job, 'stopped');
      return;
    }
    // Without its files, a right solution would fail as one that cannot be loaded.
    if (!existsSync(this.#folder)) {
      await queue.giveBack(job, 'stopped');
      throw new CrewInTrouble(
        `The temporary folder ${this.#folder} was deleted during the grading.`,
      );
    }
    if (outcome.kind === 'graded') {
      const { verdicts, stories } = outcome;
      const machine = verdicts.find(({ status, why }) => status === 'error' && why === 'machine');
      if (machine === undefined) {
        this.#troubled.clear();
        await queue.finish(job, verdicts, stories);
        const passed = verdicts.filter(({ status }) => status === 'passed').length;
        await this.#tell({ kind: 'graded', job, passed, tests: verdicts.length, ms });
        return;
      }
      await this.#giveBack(job, 'trouble', machine.detail ?? machine.message);
      return;
    }
    if (outcome.kind === 'yielded') {
      await queue.postpone(job);
      await this.#tell({ kind: 'postponed', job });
    } else await this.#giveBack(job, outcome.kind, outcome.detail);
  }

  async #giveBack(job: Job, why: 'trouble' | 'crashed', detail: string): Promise<void> {
    const result = await this.#options.queue.giveBack(job, why, detail);
    await this.#tell({ kind: result === 'waits' ? 'again' : 'given-up', job, why: detail });
    if (why === 'crashed') return;
    this.#troubled.add(job.grading);
    if (this.#troubled.size >= MOST_TROUBLES) {
      throw new CrewInTrouble(`This machine cannot grade: ${detail.split('\n')[0]}`);
    }
  }

  async #beat(leaseMs: number): Promise<void> {
    while (!this.#isStopped) {
      await this.#pause(leaseMs / 4);
      if (this.#isStopped) return;
      try {
        await this.#options.queue.beat();
        await this.#takeOver();
      } catch {
        // The database does not answer. The next write reports that.
      }
    }
  }

  async #takeOver(): Promise<void> {
    const { queue, leaseMs = LEASE_MS } = this.#options;
    const submissions = await queue.takeFromLost(leaseMs);
    if (submissions > 0) await this.#tell({ kind: 'taken-over', submissions });
  }

  async #tell(event: CrewEvent): Promise<void> {
    await this.#options.onEvent?.(event);
  }

  /** Ends early when the crew is stopped. */
  async #pause(ms: number): Promise<void> {
    await pause(ms, undefined, { signal: this.#stop.signal }).catch(() => {});
  }
}
