import type { ForgetPlan } from '../gradebook/forget.ts';
import { appendToAudit } from './audit.ts';
import type { Decision } from './records.ts';
import { forgetSeen } from './seen-students.ts';
import type { Sql, SqlRow } from './sql.ts';
import { type KeptRound, now } from './kept.ts';
import type { ClassStore } from './store.ts';

/** Counts of deleted records. */
export interface Forgotten {
  readonly handIns: number;
  /** Submissions with their verdicts, unless another student handed in the same code. */
  readonly submissions: number;
  readonly verdicts: number;
  readonly decisions: number;
}

/**
 * Deletes a student's data in a round: hand-ins, decisions, and code and verdicts that no other student shares. Other
 * decisions lose the student's names. The audit log keeps numbers that then stand for nobody.
 *
 * @param plan from `forgetPlan`: the records of this student alone
 */
export async function forgetStudent(
  store: ClassStore,
  round: KeptRound,
  plan: Pick<ForgetPlan, 'handIns' | 'submissions' | 'decisions'> &
    Partial<Pick<ForgetPlan, 'names' | 'heir' | 'mentions' | 'lines' | 'passedOn'>>,
  by: string,
): Promise<Forgotten> {
  for (const name of plan.heir?.names ?? [])
    await store.assign(round, name, plan.heir?.answer ?? plan.heir?.id);
  // Names of ignored files may contain the student's name.
  const ignored = (await store.leftOut(round))
    .filter(({ path, why }) => plan.names?.some((name) => hasName(`${path} ${why}`, name)))
    .map(({ path }) => path);
  const forgotten = await store.database.transaction(async (sql) => {
    await allowForgetting(sql);
    const handIns: SqlRow[] = [];
    for (const { student, attempt } of plan.handIns) {
      handIns.push(
        ...(await sql.query(
          `delete from netsplit.hand_in where round = $1 and student = $2 and attempt = $3
           returning id`,
          [round.id, student, attempt],
        )),
      );
    }
    const hashes = JSON.stringify(plan.submissions);
    const submissions = await sql.query(
      `delete from netsplit.submission where round = $1
         and hash in (select json_array_elements_text($2::json)) returning hash`,
      [round.id, hashes],
    );
    const verdicts = await sql.query(
      `delete from netsplit.verdict where round = $1
         and submission in (select json_array_elements_text($2::json)) returning test`,
      [round.id, hashes],
    );
    await sql.query(
      `delete from netsplit.story where round = $1
         and submission in (select json_array_elements_text($2::json))`,
      [round.id, hashes],
    );
    await sql.query(
      `delete from netsplit.grading where round = $1
         and submission in (select json_array_elements_text($2::json))`,
      [round.id, hashes],
    );
    const decisions = await sql.query(
      `delete from netsplit.decision where round = $1
         and id::text in (select json_array_elements_text($2::json)) returning id`,
      [round.id, JSON.stringify(plan.decisions.map(String))],
    );
    await sql.query(
      `delete from netsplit.left_out where round = $1
         and path in (select json_array_elements_text($2::json))`,
      [round.id, JSON.stringify(ignored)],
    );
    const reworded = (plan.mentions ?? []).filter(({ texts }) => texts.length > 0);
    for (const { decision } of reworded) await replaceDecision(sql, round, decision);
    await forgetSeen(sql, round, plan.lines ?? [], plan.passedOn);
    const counts = {
      handIns: handIns.length,
      submissions: submissions.length,
      verdicts: verdicts.length,
      decisions: decisions.length,
    };
    await appendToAudit(sql, {
      at: now(),
      round: round.round.name,
      what: 'forgotten',
      details: {
        ...counts,
        by,
        numbers: handIns.map(({ id }) => Number(id)),
        decisionNumbers: decisions.map(({ id }) => Number(id)),
        ...(reworded.length > 0 && { reworded: reworded.map(({ decision }) => decision.id) }),
      },
    });
    return counts;
  });
  await sweep(store);
  return forgotten;
}

/** The database refuses every update of a decision, and allows a deletion only while a student is forgotten. */
async function replaceDecision(sql: Sql, round: KeptRound, decision: Decision): Promise<void> {
  const key = [round.id, decision.id];
  await sql.query('delete from netsplit.decision where round = $1 and id = $2', key);
  await sql.query(
    'insert into netsplit.decision (round, id, student, record) values ($1, $2, $3, $4)',
    [...key, decision.student ?? null, JSON.stringify(decision)],
  );
}

/** A shorter name may be part of another student's: `ann` of `joanna`. */
const DISTINCT_LENGTH = 6;

/** A short name and a number must stand alone. A long name need not, because platforms join the parts of names. */
function hasName(text: string, name: string): boolean {
  const parts = text.toLowerCase().split(name.toLowerCase());
  if (name.length >= DISTINCT_LENGTH && /\D/.test(name)) return parts.length > 1;
  const joins = (own: string, next: string): boolean => /^(\p{L}{2}|\d{2})$/u.test(own + next);
  return parts
    .slice(1)
    .some(
      (after, at) =>
        !joins(name.slice(0, 1), parts[at]?.slice(-1) ?? '') &&
        !joins(name.slice(-1), after.slice(0, 1)),
    );
}

/** Deletes a round with all of its data except the audit log. */
export async function forgetRound(
  store: ClassStore,
  { id, round }: KeptRound,
  by: string,
): Promise<Forgotten> {
  const forgotten = await store.database.transaction(async (sql) => {
    await allowForgetting(sql);
    const count = async (table: string): Promise<number> => {
      const [row] = await sql.query(
        `select count(*)::integer as count from netsplit.${table} where round = $1`,
        [id],
      );
      return Number(row?.['count']);
    };
    const counts = {
      handIns: await count('hand_in'),
      submissions: await count('submission'),
      verdicts: await count('verdict'),
      decisions: await count('decision'),
    };
    await sql.query('delete from netsplit.round where id = $1', [id]);
    await appendToAudit(sql, {
      at: now(),
      round: round.name,
      what: 'forgotten',
      details: { ...counts, by },
    });
    return counts;
  });
  await sweep(store);
  return forgotten;
}

/** Allows deletions until the end of the transaction: see `netsplit.refuse_change` in the schema. */
async function allowForgetting(sql: Sql): Promise<void> {
  await sql.query(`select set_config('netsplit.forgets', 'yes', true)`);
}

/** The tables to delete from, with the condition that selects a round. */
const SWEPT = [
  'hand_in',
  'left_out',
  'submission',
  'verdict',
  'story',
  'grading',
  'attempt',
  'decision',
  'round',
];

/** Removes deleted data from the files of an embedded database. A server does that by itself. */
async function sweep({ database }: ClassStore): Promise<void> {
  if (database.kind === 'server') return;
  for (const table of SWEPT) await database.script(`vacuum full netsplit.${table}`);
  // The next checkpoint removes the write-ahead log; see `wal_recycle` in embedded.ts.
  await database.query('select pg_switch_wal()');
  await database.script('checkpoint');
}
