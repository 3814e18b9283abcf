// Reads and changes the hand-ins in a class's database. `ClassStore` documents each call.

import { appendToAudit, type AuditEntry } from './audit.ts';
import { type FoundHandIn, type KeptHandIn, type KeptRound, now } from './kept.ts';
import { type HandIn, handInSchema } from './records.ts';
import type { Database, Sql, SqlRow } from './sql.ts';

const LOCK_ONE = 'select id, record from netsplit.hand_in where id = $1 for update';

export async function addHandIn(
  database: Database,
  { id: round, round: { name } }: KeptRound,
  found: FoundHandIn,
  after?: number,
): Promise<KeptHandIn> {
  const { submission, digest, ...rest } = found;
  const hash = submission?.hash ?? '';
  // Where times are known, the same code at another time is another hand-in.
  const when = found.handedInAt ?? found.localTime ?? (after === undefined ? '' : `after ${after}`);
  const key = `${hash === '' ? digest : hash} ${when}`;
  return database.transaction(async (sql) => {
    // Lock the count of the student's attempts.
    await sql.query('select id from netsplit.round where id = $1 for update', [round]);
    const [known] = await sql.query(
      'select id, record from netsplit.hand_in where round = $1 and student = $2 and digest = $3',
      [round, found.student, key],
    );
    if (known !== undefined) return withPassedOver(sql, handInOf(known), found);
    if (submission !== undefined) {
      await sql.query(
        `insert into netsplit.submission (round, hash, record) values ($1, $2, $3)
           on conflict do nothing`,
        [round, hash, JSON.stringify(submission)],
      );
    }
    // The gradebook takes `Bob` and `bob` for one name, so they share one count. `forget` may have left a gap in it.
    const [count] = await sql.query(
      'select greatest(count(*), max(attempt))::integer as count from netsplit.hand_in where round = $1 and lower(student) = lower($2)',
      [round, found.student],
    );
    const handIn: HandIn = {
      ...rest,
      attempt: Number(count?.['count']) + 1,
      submission: hash,
    };
    const [added] = await sql.query(
      `insert into netsplit.hand_in (round, student, attempt, submission, digest, record)
         values ($1, $2, $3, $4, $5, $6) returning id`,
      [round, handIn.student, handIn.attempt, hash, key, JSON.stringify(handIn)],
    );
    const id = Number(added?.['id']);
    await appendToAudit(sql, {
      at: now(),
      round: name,
      what: 'handed-in',
      details: { handIn: id, attempt: handIn.attempt, submission: hash },
    });
    return { ...handIn, id };
  });
}

/** A student may leave the same code in place, and add an archive beside it. */
async function withPassedOver(
  sql: Sql,
  known: KeptHandIn,
  { passedOver }: FoundHandIn,
): Promise<KeptHandIn> {
  if (passedOver === undefined || passedOver.every((path) => known.passedOver?.includes(path)))
    return known;
  const { id, ...handIn } = known;
  await replaceRecord(sql, id, { ...handIn, passedOver });
  return { ...known, passedOver };
}

/** Changes a hand-in, and logs the change. */
export async function markHandIn(
  database: Database,
  { round }: KeptRound,
  { id }: KeptHandIn,
  change: Partial<HandIn>,
  what: AuditEntry['what'],
  details: AuditEntry['details'],
): Promise<void> {
  await database.transaction(async (sql) => {
    const rows = await sql.query(LOCK_ONE, [id]);
    for (const { id: _id, ...handIn } of rows.map(handInOf)) {
      await replaceRecord(sql, id, { ...handIn, ...change });
      await appendToAudit(sql, {
        at: now(),
        round: round.name,
        what,
        details: { handIn: id, ...details },
      });
    }
  });
}

export async function markOtherNumber(database: Database, { id }: KeptHandIn): Promise<void> {
  await database.transaction(async (sql) => {
    const rows = await sql.query(LOCK_ONE, [id]);
    for (const { id: _id, ...handIn } of rows.map(handInOf))
      await replaceRecord(sql, id, { ...handIn, hadOtherNumber: true });
  });
}

export async function assignHandIns(
  database: Database,
  { id: round, round: { name } }: KeptRound,
  student: string,
  belongsTo: string | undefined,
): Promise<boolean> {
  return database.transaction(async (sql) => {
    const rows = await sql.query(
      'select id, record from netsplit.hand_in where round = $1 and student = $2 for update',
      [round, student],
    );
    const changed = rows.map(handInOf).filter((handIn) => handIn.belongsTo !== belongsTo);
    for (const { id, ...handIn } of changed) {
      const isAnswerTakenBack = belongsTo === undefined ? true : undefined;
      const record: HandIn = { ...handIn, belongsTo, isAnswerTakenBack };
      await replaceRecord(sql, id, record);
    }
    if (changed.length === 0) return false;
    await appendToAudit(sql, {
      at: now(),
      round: name,
      what: 'assigned',
      // The log must not contain names; the hand-ins, which can be deleted, have them.
      details: { handIns: changed.map(({ id }) => id), isTakenBack: belongsTo === undefined },
    });
    return true;
  });
}

export async function rememberTimes(
  database: Database,
  { id: round }: KeptRound,
  timed: readonly HandIn[],
): Promise<void> {
  const times = new Map(
    timed.map(({ student, attempt, handedInAt }) => [`${attempt} ${student}`, handedInAt]),
  );
  await database.transaction(async (sql) => {
    const rows = await sql.query(
      'select id, record from netsplit.hand_in where round = $1 order by id for update',
      [round],
    );
    for (const { id, ...handIn } of rows.map(handInOf)) {
      const { student, attempt, handedInAt, listedTimes = [] } = handIn;
      const time = times.get(`${attempt} ${student}`);
      if (handedInAt !== undefined || time === undefined || time === listedTimes.at(-1)) continue;
      const record: HandIn = {
        ...handIn,
        listedTimes: [...listedTimes.filter((other) => other !== time), time],
      };
      await replaceRecord(sql, id, record);
    }
  });
}

export async function handInsOf(
  database: Database,
  { id }: KeptRound,
): Promise<readonly KeptHandIn[]> {
  const rows = await database.query(
    'select id, record from netsplit.hand_in where round = $1 order by id',
    [id],
  );
  return rows.map(handInOf);
}

function handInOf({ id, record }: SqlRow): KeptHandIn {
  return { ...handInSchema.parse(record), id: Number(id) };
}

async function replaceRecord(sql: Sql, id: number, record: HandIn): Promise<void> {
  await sql.query('update netsplit.hand_in set record = $2 where id = $1', [
    id,
    JSON.stringify(record),
  ]);
}
