import { randomUUID } from 'node:crypto';
import { withoutRun } from '../grade/grade.ts';
import type { Story } from '../grade/story.ts';
import type { Verdict } from '../grade/verdict.ts';
import {
  beginAttempt,
  endAttempt,
  type AttemptFailure,
  isHopeless,
  isLost,
  type Job,
  openAttempts,
} from './attempts.ts';
import { appendToAudit, digestOf } from './audit.ts';
import { Heartbeat } from './heartbeat.ts';
import { JobQueue } from './job-queue.ts';
import type { Sql } from './sql.ts';
import { type KeptRound, now } from './kept.ts';
import type { ClassStore } from './store.ts';

/** Marks an attempt that let other submissions go first. */
const POSTPONED = 'postponed';

/** The progress of a round. */
export interface RoundProgress {
  readonly gradings: number;
  readonly finished: number;
  readonly underWay: number;
}

/**
 * Distributes submissions to any number of workers at one database. pg-boss keeps the queue; this class makes an
 * attempt and its verdicts atomic: the transaction that ends the job writes them, and only the first worker to end it.
 */
export class GradingQueue {
  readonly #store: ClassStore;
  readonly #jobs: JobQueue;
  readonly #heartbeat: Heartbeat;

  private constructor(store: ClassStore, jobs: JobQueue, heartbeat: Heartbeat) {
    this.#store = store;
    this.#jobs = jobs;
    this.#heartbeat = heartbeat;
  }

  /** @param options.retryDelayS delay before a failed job is tried again; default 1 */
  static async open(
    store: ClassStore,
    { retryDelayS = 1 }: { readonly retryDelayS?: number } = {},
  ): Promise<GradingQueue> {
    const { database } = store;
    const jobs = await JobQueue.open(database, retryDelayS);
    await addMissingJobs(store, jobs);
    return new GradingQueue(store, jobs, await Heartbeat.begin(database));
  }

  /** Asks for the first grading of a submission. Does nothing if it was asked for before. */
  async askFirst(round: KeptRound, submission: string): Promise<boolean> {
    return this.#ask(round, submission, undefined, true);
  }

  /** Asks for another grading, of all tests or some. Earlier gradings are kept. */
  async askAgain(
    round: KeptRound,
    submission: string,
    tests?: readonly string[],
  ): Promise<boolean> {
    return this.#ask(round, submission, tests, false);
  }

  async #ask(
    round: KeptRound,
    submission: string,
    tests: readonly string[] | undefined,
    isFirst: boolean,
  ): Promise<boolean> {
    await this.#jobs.prepare(round);
    return this.#store.database.transaction(async (sql) => {
      await sql.query(
        'select hash from netsplit.submission where round = $1 and hash = $2 for update',
        [round.id, submission],
      );
      const [latest] = await sql.query(
        'select max(number) as number from netsplit.grading where round = $1 and submission = $2',
        [round.id, submission],
      );
      const before = latest?.['number'];
      if (isFirst && typeof before === 'number') return false;
      const number = typeof before === 'number' ? before + 1 : 0;
      const id = randomUUID();
      await sql.query(
        `insert into netsplit.grading (id, round, submission, number, tests)
         values ($1, $2, $3, $4, $5)`,
        [id, round.id, submission, number, tests === undefined ? null : JSON.stringify(tests)],
      );
      await this.#jobs.add(sql, round, id, isFirst);
      await appendToAudit(sql, {
        at: now(),
        round: round.round.name,
        what: 'grading-asked',
        details: {
          submission,
          grading: number,
          ...(tests === undefined ? {} : { tests: [...tests] }),
        },
      });
      return true;
    });
  }

  /** The next submission of a round for this worker; undefined if none waits now. */
  async take(round: KeptRound): Promise<Job | undefined> {
    await this.#jobs.prepare(round);
    for (;;) {
      const taken = await this.#store.database.transaction(async (sql) => {
        const grading = await this.#jobs.next(sql, round);
        if (grading === undefined) return 'none';
        const job = await beginAttempt(sql, round, grading, this.#heartbeat.worker);
        if (job !== undefined) return job;
        await this.#jobs.complete(sql, round, grading);
        return 'over';
      });
      if (taken === 'none') return undefined;
      if (taken !== 'over') return taken;
    }
  }

  /**
   * Keeps the verdicts of a job. If another worker was first, this changes nothing.
   *
   * @returns whether these verdicts were kept
   */
  finish(job: Job, verdicts: readonly Verdict[], stories: readonly Story[] = []): Promise<boolean> {
    return this.#store.database.transaction(async (sql) => {
      // A worker that was taken for lost may have been paused, and then the lack of time is not the student's fault.
      if (verdicts.some(({ why }) => why === 'time') && (await isLost(sql, job))) return false;
      await endAttempt(sql, job, 'graded');
      const holds = await this.#keep(sql, job, verdicts);
      for (const story of holds ? stories : []) {
        await sql.query(
          `insert into netsplit.story (round, submission, grading, test, record)
           values ($1, $2, $3, $4, $5)`,
          [job.round.id, job.submission, job.number, story.test, JSON.stringify(story)],
        );
      }
      return holds;
    });
  }

  /**
   * Records that an attempt failed. The job waits for another attempt, or gets verdicts that say that the grader gave up.
   */
  async giveBack(job: Job, ended: AttemptFailure, detail?: string): Promise<'waits' | 'given-up'> {
    return this.#store.database.transaction(async (sql) => {
      await endAttempt(sql, job, ended, detail);
      return this.#retry(sql, job, detail);
    });
  }

  /** Whether a job may let others go first: others wait, and it has not done so before. */
  async mayWait({ round, grading }: Job): Promise<boolean> {
    const [row] = await this.#store.database.query(
      `select exists (
         select from netsplit.grading where round = $1 and finished_at is null and id <> $2
           and not exists (
             select from netsplit.attempt where attempt.grading = grading.id
               and (ended is null or detail = $3))
       ) and not exists (
         select from netsplit.attempt where grading = $2 and detail = $3
       ) as may`,
      [round.id, grading, POSTPONED],
    );
    return row?.['may'] === true;
  }

  /** Puts a job behind all others. */
  async postpone(job: Job): Promise<void> {
    await this.#store.database.transaction(async (sql) => {
      await endAttempt(sql, job, 'stopped', POSTPONED);
      await this.#jobs.putLast(sql, job.round, job.grading);
    });
  }

  /** Records this worker's temporary folder and its lease, so that another worker can tell when it is lost, and remove the folder. */
  async worksIn(folder: string, leaseMs?: number): Promise<void> {
    await this.#heartbeat.worksIn(folder, leaseMs);
  }

  /** Writes a heartbeat. Call it several times within a lease. */
  async beat(): Promise<void> {
    await this.#heartbeat.beat();
  }

  /**
   * Puts back the submissions of workers without a heartbeat for a lease.
   *
   * @returns the number of submissions that wait again
   */
  async takeFromLost(leaseMs: number): Promise<number> {
    const rounds = new Map((await this.#store.rounds()).map((round) => [round.id, round]));
    return this.#store.database.transaction(async (sql) => {
      const lost = await this.#heartbeat.claimLostWorkers(sql, leaseMs);
      const open = lost.length === 0 ? [] : await openAttempts(sql, lost, rounds);
      for (const job of open) {
        await endAttempt(sql, job, 'lost');
        await this.#retry(sql, job, undefined);
      }
      return open.length;
    });
  }

  async progress({ id }: KeptRound): Promise<RoundProgress> {
    const [row] = await this.#store.database.query(
      `select count(*)::integer as gradings,
         count(finished_at)::integer as finished,
         count(*) filter (where finished_at is null and exists (
           select from netsplit.attempt where attempt.grading = grading.id and ended is null
         ))::integer as under_way
       from netsplit.grading where round = $1`,
      [id],
    );
    return {
      gradings: Number(row?.['gradings']),
      finished: Number(row?.['finished']),
      underWay: Number(row?.['under_way']),
    };
  }

  /** Puts this worker's submissions back. The database stays open. */
  async close(): Promise<void> {
    await this.#heartbeat.end();
    await this.#jobs.close();
  }

  async #retry(sql: Sql, job: Job, detail: string | undefined): Promise<'waits' | 'given-up'> {
    if (!(await isHopeless(sql, job))) {
      await this.#jobs.putBack(sql, job.round, job.grading);
      return 'waits';
    }
    await this.#keep(sql, job, givenUp(job, detail));
    return 'given-up';
  }

  async #keep(sql: Sql, job: Job, verdicts: readonly Verdict[]): Promise<boolean> {
    const [open] = await sql.query(
      'select id from netsplit.grading where id = $1 and finished_at is null for update',
      [job.grading],
    );
    // Another worker was first, with the same code, tests and seeds.
    if (open === undefined) return false;
    const records = verdicts.map((verdict) => JSON.stringify(verdict));
    for (const [place, record] of records.entries()) {
      await sql.query(
        `insert into netsplit.verdict (round, submission, grading, test, place, record)
         values ($1, $2, $3, $4, $5, $6)`,
        [job.round.id, job.submission, job.number, verdicts[place]?.test ?? '', place, record],
      );
    }
    await sql.query('update netsplit.grading set finished_at = $2 where id = $1', [
      job.grading,
      now(),
    ]);
    await appendToAudit(sql, {
      at: now(),
      round: job.round.round.name,
      what: 'graded',
      details: {
        submission: job.submission,
        grading: job.number,
        passed: verdicts.filter(({ status }) => status === 'passed').length,
        tests: verdicts.length,
        digest: digestOf(records),
      },
    });
    await this.#jobs.complete(sql, job.round, job.grading);
    return true;
  }
}

/** Gives each unfinished grading a job. A class of an older version has its jobs in another queue. */
async function addMissingJobs(store: ClassStore, jobs: JobQueue): Promise<void> {
  const { database } = store;
  for (const round of await store.rounds()) {
    const unfinished = await database.query(
      'select id, number from netsplit.grading where round = $1 and finished_at is null',
      [round.id],
    );
    if (unfinished.length > 0) await jobs.prepare(round);
    for (const { id, number } of unfinished) {
      await jobs.add(database, round, String(id), number === 0);
    }
  }
}

/** The verdicts of a submission whose attempts all failed. */
function givenUp(
  { round: { round, settings }, submission, tests }: Job,
  detail?: string,
): readonly Verdict[] {
  const gradedTests = round.tests.filter(({ id }) => tests === undefined || tests.includes(id));
  return withoutRun(
    { lab: round.lab, host: settings.host, tests: gradedTests },
    { hash: submission },
    'error',
    {
      why: 'machine',
      message: 'The grader could not run the code. It will be graded again.',
      ...(detail === undefined ? {} : { detail }),
    },
  );
}
