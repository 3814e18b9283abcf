import type { Database, Sql } from './sql.ts';

/** Key of the advisory lock that lets one process at a time change the schema. An arbitrary constant. */
const MIGRATING = 7_205_001;

/**
 * The schema as a list of migrations. Add new ones; in old ones edit nothing but comments. Records are JSON in its original text
 * (`json`), so that a hashed record is read back unchanged. Times of the class are ISO 8601 text;
 * leases use the database's clock, the only one that all workers share.
 */
const MIGRATIONS: readonly string[] = [
  `
  create table netsplit.round (
    id integer generated always as identity primary key,
    name text not null unique,
    -- Round, as in records.ts.
    record json not null,
    -- RoundSettings, as in round-settings.ts: the hidden tests and other data for the grader only. Also the fields of seen-students.ts.
    settings json not null,
    salt text not null,
    commitment text not null
  );

  create table netsplit.submission (
    round integer not null references netsplit.round on delete cascade,
    hash text not null,
    -- Submission, as the intake gives it.
    record json not null,
    primary key (round, hash)
  );

  create table netsplit.hand_in (
    id integer generated always as identity primary key,
    round integer not null references netsplit.round on delete cascade,
    student text not null,
    attempt integer not null,
    -- '' if it was refused.
    submission text not null,
    -- Identifies the files, also refused ones: the same files twice are one hand-in.
    digest text not null,
    record json not null,
    unique (round, student, attempt),
    unique (round, student, digest)
  );

  -- One grading of a submission: the first, or a regrade.
  create table netsplit.grading (
    id uuid primary key,
    round integer not null references netsplit.round on delete cascade,
    submission text not null,
    number integer not null,
    -- The ids of the tests; null for all.
    tests json,
    finished_at text,
    unique (round, submission, number)
  );

  create table netsplit.verdict (
    round integer not null references netsplit.round on delete cascade,
    submission text not null,
    grading integer not null,
    test text not null,
    place integer not null,
    record json not null,
    primary key (round, submission, grading, test)
  );

  create table netsplit.decision (
    round integer not null references netsplit.round on delete cascade,
    id integer not null,
    student text,
    record json not null,
    primary key (round, id)
  );

  create table netsplit.worker (
    id uuid primary key,
    about json not null,
    seen_at timestamptz not null default now(),
    is_gone boolean not null default false
  );

  -- A worker's try at a grading, under way or ended.
  create table netsplit.attempt (
    id integer generated always as identity primary key,
    grading uuid not null references netsplit.grading on delete cascade,
    worker uuid not null references netsplit.worker,
    began_at text not null,
    ended_at text,
    ended text check (ended in ('graded', 'stopped', 'lost', 'crashed', 'trouble')),
    detail text
  );
  create index on netsplit.attempt (grading);

  create table netsplit.audit (
    number integer primary key,
    entry text not null,
    previous text not null,
    hash text not null
  );

  -- Verdicts and decisions never change. They are deleted only with a student's data or a whole round.
  create function netsplit.refuse_change() returns trigger language plpgsql as $$
  begin
    if tg_op = 'DELETE' and coalesce(current_setting('netsplit.forgets', true), '') = 'yes' then
      return old;
    end if;
    raise exception 'netsplit.% is only added to', tg_table_name;
  end $$;
  create trigger kept before update or delete on netsplit.verdict
    for each row execute function netsplit.refuse_change();
  create trigger kept before update or delete on netsplit.decision
    for each row execute function netsplit.refuse_change();
  create trigger never_emptied before truncate on netsplit.verdict
    for each statement execute function netsplit.refuse_change();
  create trigger never_emptied before truncate on netsplit.decision
    for each statement execute function netsplit.refuse_change();

  -- Entries of the log are never deleted. Each has the hash of the entry before it, which the database computes.
  create function netsplit.refuse_always() returns trigger language plpgsql as $$
  begin
    raise exception 'netsplit.% is only added to', tg_table_name;
  end $$;
  create function netsplit.chain() returns trigger language plpgsql as $$
  declare
    latest record;
  begin
    -- Two that are written at once come one after the other.
    perform pg_advisory_xact_lock(7205002);
    select number, hash into latest from netsplit.audit order by number desc limit 1;
    new.number := coalesce(latest.number, 0) + 1;
    new.previous := coalesce(latest.hash, '');
    new.hash := encode(sha256(convert_to(
      new.number || E'\\n' || new.previous || E'\\n' || new.entry, 'UTF8')), 'hex');
    return new;
  end $$;
  create trigger chained before insert on netsplit.audit
    for each row execute function netsplit.chain();
  create trigger kept before update or delete on netsplit.audit
    for each row execute function netsplit.refuse_always();
  create trigger never_emptied before truncate on netsplit.audit
    for each statement execute function netsplit.refuse_always();
  `,
  `
  -- Failure reports for students: Story, as in grade/story.ts. At most one for each test.
  create table netsplit.story (
    round integer not null references netsplit.round on delete cascade,
    submission text not null,
    grading integer not null,
    test text not null,
    record json not null,
    primary key (round, submission, grading, test)
  );
  `,
  `
  -- Ignored files with the reason: LeftOut, as in intake/class-files.ts.
  create table netsplit.left_out (
    round integer not null references netsplit.round on delete cascade,
    path text not null,
    why text not null,
    primary key (round, path)
  );
  `,
  `
  -- The queue has moved to this schema. An older version would wait for jobs in its own: this migration makes it refuse the class.
  create schema if not exists netsplit_queue;
  `,
];

/** Runs the missing ones of the first `count` migrations. Other processes wait meanwhile. */
export async function migrate(database: Database, count = MIGRATIONS.length): Promise<void> {
  await database.transaction(async (sql) => {
    await sql.query('select pg_advisory_xact_lock($1)', [MIGRATING]);
    await sql.script(`
      create schema if not exists netsplit;
      create table if not exists netsplit.migration (number integer primary key);
    `);
    const done = await migrationsDone(sql);
    for (const [at, script] of MIGRATIONS.slice(0, count).entries()) {
      if (at < done) continue;
      await sql.script(script);
      await sql.query('insert into netsplit.migration (number) values ($1)', [at + 1]);
    }
  });
}

/** Whether an earlier version wrote this class. @throws {NewerDatabase} */
export async function needsMigration(sql: Sql): Promise<boolean> {
  return (await migrationsDone(sql)) < MIGRATIONS.length;
}

async function migrationsDone(sql: Sql): Promise<number> {
  const [row] = await sql.query('select coalesce(max(number), 0) as done from netsplit.migration');
  const done = Number(row?.['done']);
  if (done > MIGRATIONS.length) throw new NewerDatabase();
  return done;
}

/** The database has the schema of a newer version. */
export class NewerDatabase extends Error {
  override readonly name = 'InputError';
  constructor() {
    super(
      'This class was graded with a newer version of the course. Update the course (git pull), then run this again.',
    );
  }
}
