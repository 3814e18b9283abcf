// A grading is repeated until it ends. Each try is an attempt, made by one worker.

import type { Sql } from './sql.ts';
import { type KeptRound, now } from './kept.ts';

/** One grading of a submission, taken by this worker. */
export interface Job {
  readonly grading: string;
  readonly attempt: number;
  readonly round: KeptRound;
  readonly submission: string;
  /** Counts the gradings of this submission, from 0. */
  readonly number: number;
  /** Ids of the tests to run; undefined for all. */
  readonly tests: readonly string[] | undefined;
}

/** Why an attempt failed. */
export type AttemptFailure =
  /** The grader was stopped. */
  | 'stopped'
  /** The grading process died. */
  | 'crashed'
  /** This machine could not grade: no jail, a full disk. */
  | 'trouble';

/** Attempts that may fail by themselves before the grader gives a submission up. */
const MOST_FAILED_TRIES = 3;
/** Attempts that may end with the loss of their worker. More, because a submission rarely causes that. */
const MOST_LOST_TRIES = 20;

/** Begins an attempt, unless the grading has been finished by a worker that was taken for lost, or has been deleted. */
export async function beginAttempt(
  sql: Sql,
  round: KeptRound,
  grading: string,
  worker: string,
): Promise<Job | undefined> {
  const [row] = await sql.query('select * from netsplit.grading where id = $1', [grading]);
  if (row === undefined || row['finished_at'] !== null) return undefined;
  const [attempt] = await sql.query(
    `insert into netsplit.attempt (grading, worker, began_at) values ($1, $2, $3) returning id`,
    [grading, worker, now()],
  );
  return jobOf({ ...row, grading, attempt: attempt?.['id'] }, round);
}

export async function endAttempt(
  sql: Sql,
  { attempt }: Job,
  ended: AttemptFailure | 'graded' | 'lost',
  detail?: string,
): Promise<void> {
  await sql.query(
    'update netsplit.attempt set ended_at = $2, ended = $3, detail = $4 where id = $1',
    [attempt, now(), ended, detail ?? null],
  );
}

/** Attempts that workers have begun and not ended, in the known rounds. */
export async function openAttempts(
  sql: Sql,
  workers: readonly string[],
  rounds: ReadonlyMap<number, KeptRound>,
): Promise<readonly Job[]> {
  const open = await sql.query(
    `select attempt.id as attempt, grading.id as grading, grading.round, submission, number, tests
     from netsplit.attempt join netsplit.grading on grading.id = attempt.grading
     where ended is null and worker::text in (select json_array_elements_text($1::json))
     order by attempt.id`,
    [JSON.stringify(workers)],
  );
  return open.flatMap((row) => {
    const round = rounds.get(Number(row['round']));
    return round === undefined ? [] : [jobOf(row, round)];
  });
}

/** Whether another worker has put this attempt's submission back. */
export async function isLost(sql: Sql, { attempt }: Job): Promise<boolean> {
  const [row] = await sql.query('select ended from netsplit.attempt where id = $1', [attempt]);
  return row?.['ended'] === 'lost';
}

/** Whether a grading has used up its attempts. */
export async function isHopeless(sql: Sql, { grading }: Job): Promise<boolean> {
  const [tries] = await sql.query(
    `select count(*) filter (where ended in ('crashed', 'trouble'))::integer as failed,
       count(*) filter (where ended = 'lost')::integer as lost
     from netsplit.attempt where grading = $1`,
    [grading],
  );
  return (
    Number(tries?.['failed']) >= MOST_FAILED_TRIES || Number(tries?.['lost']) >= MOST_LOST_TRIES
  );
}

function jobOf(row: Readonly<Record<string, unknown>>, round: KeptRound): Job {
  const tests = row['tests'];
  return {
    grading: String(row['grading']),
    attempt: Number(row['attempt']),
    round,
    submission: String(row['submission']),
    number: Number(row['number']),
    tests: Array.isArray(tests) ? tests.map(String) : undefined,
  };
}
