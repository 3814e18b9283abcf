// After a test is mended, a new round grades the same class. It gets all that the earlier round knows, except its verdicts.

import { isVariantProblem } from '../intake/variant.ts';
import { appendToAudit, type AuditEntry } from './audit.ts';
import { decisionSchema, handInSchema } from './records.ts';
import type { Sql } from './sql.ts';

/** The other kinds are about the earlier round's own verdicts and data. */
const LASTING_DECISIONS = ['void', 'override', 'comment', 'withdraw'];

type Log = (what: AuditEntry['what'], details: AuditEntry['details']) => Promise<void>;

/** The ids of two rounds in the database. */
interface Rounds {
  readonly from: number;
  readonly to: number;
}

/** Copies the hand-ins, ignored files, decisions and remembered students of a round into one that has just begun. */
export async function carryOver(
  sql: Sql,
  rounds: Rounds,
  entry: Pick<AuditEntry, 'at' | 'round'>,
): Promise<void> {
  const ids = [rounds.from, rounds.to];
  const log: Log = (what, details) => appendToAudit(sql, { ...entry, what, details });
  // Hand-ins and decisions are added under this lock.
  const [earlier] = await sql.query(
    'select settings from netsplit.round where id = $1 for update',
    [rounds.from],
  );
  const [own] = await sql.query('select settings from netsplit.round where id = $1', [rounds.to]);
  const { seen } = Object(earlier?.['settings']) as { readonly seen?: unknown };
  await sql.query('update netsplit.round set settings = $2 where id = $1', [
    rounds.to,
    JSON.stringify({ ...Object(own?.['settings']), seen }),
  ]);
  await sql.query(
    `insert into netsplit.submission (round, hash, record)
     select $2::integer, hash, record from netsplit.submission where round = $1`,
    ids,
  );
  await sql.query(
    `insert into netsplit.left_out (round, path, why)
     select $2::integer, path, why from netsplit.left_out where round = $1`,
    ids,
  );
  await copyHandIns(sql, rounds, log);
  await copyDecisions(sql, rounds, log);
}

async function copyHandIns(sql: Sql, { from, to }: Rounds, log: Log): Promise<void> {
  const rows = await sql.query(
    'select id, digest, record from netsplit.hand_in where round = $1 order by id',
    [from],
  );
  for (const { id, digest, record } of rows) {
    const { attempt, submission, problem } = handInSchema.parse(record);
    // The new round may grade the right variant. Then the same file must count as a new hand-in.
    const key = isVariantProblem(problem) ? `${String(digest)} in round ${from}` : String(digest);
    const [copy] = await sql.query(
      `insert into netsplit.hand_in (round, student, attempt, submission, digest, record)
       select $2::integer, student, attempt, submission, $3::text, record from netsplit.hand_in where id = $1
       returning id`,
      [Number(id), to, key],
    );
    await log('handed-in', { handIn: Number(copy?.['id']), attempt, submission });
  }
}

/** A decision keeps its number, because a withdrawal names it by that. */
async function copyDecisions(sql: Sql, { from, to }: Rounds, log: Log): Promise<void> {
  const rows = await sql.query(
    'select record from netsplit.decision where round = $1 order by id',
    [from],
  );
  for (const { id, kind, by, test } of rows.map(({ record }) => decisionSchema.parse(record))) {
    if (!LASTING_DECISIONS.includes(kind)) continue;
    await sql.query(
      `insert into netsplit.decision (round, id, student, record)
       select $3::integer, id, student, record from netsplit.decision where round = $1 and id = $2`,
      [from, id, to],
    );
    await log('decided', { decision: id, kind, by, ...(test === undefined ? {} : { test }) });
  }
}
