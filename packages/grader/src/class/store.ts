import { type Story, storySchema } from '../grade/story.ts';
import { type Verdict, verdictSchema } from '../grade/verdict.ts';
import type { LeftOut } from '../intake/class-files.ts';
import type { Submission } from '../intake/intake.ts';
import { appendToAudit, type AuditEntry } from './audit.ts';
import { carryOver } from './carry-over.ts';
import type { ExportChange } from './later-export.ts';
import {
  type Decision,
  decisionSchema,
  type HandIn,
  handInSchema,
  type Round,
  roundSchema,
} from './records.ts';
import { type RoundSettings, roundSettingsSchema } from './round-settings.ts';
import { migrate } from './schema.ts';
import type { SeedSet } from './seeds.ts';
import type { Database, Sql, SqlRow } from './sql.ts';

export interface KeptRound {
  /** Id in the database. */
  readonly id: number;
  readonly round: Round;
  readonly settings: RoundSettings;
  readonly salt: string;
  readonly commitment: string;
}

/** A verdict of a class. `grading` counts the gradings of its submission, from 0. */
export interface KeptVerdict {
  readonly grading: number;
  readonly verdict: Verdict;
}

/** The story of a submission's failure. */
export interface KeptStory extends Story {
  readonly submission: string;
}

export interface KeptHandIn extends HandIn {
  /** Id in the database and in the audit log. */
  readonly id: number;
}

/** A hand-in before it is kept. */
export type FoundHandIn = Omit<HandIn, 'attempt' | 'submission'> & {
  readonly submission: Submission | undefined;
  /** SHA-256 that identifies a refused hand-in, too. */
  readonly digest: string;
};

/** The store of a class. Data is durable when a call resolves. */
export class ClassStore {
  readonly database: Database;

  private constructor(database: Database) {
    this.database = database;
  }

  static async open(database: Database): Promise<ClassStore> {
    await migrate(database);
    return new ClassStore(database);
  }

  async rounds(): Promise<readonly KeptRound[]> {
    const rows = await this.database.query('select * from netsplit.round order by id');
    return rows.map(roundOf);
  }

  async round(name: string): Promise<KeptRound | undefined> {
    const [row] = await this.database.query('select * from netsplit.round where name = $1', [name]);
    return row === undefined ? undefined : roundOf(row);
  }

  /**
   * Begins a round, or returns the existing one of that name.
   *
   * @param from a round whose class the new one begins with
   */
  async beginRound(
    round: Round,
    settings: RoundSettings,
    { salt, commitment }: SeedSet,
    from?: KeptRound,
  ): Promise<KeptRound> {
    await this.database.transaction(async (sql) => {
      const begun = await sql.query(
        `insert into netsplit.round (name, record, settings, salt, commitment)
         values ($1, $2, $3, $4, $5) on conflict (name) do nothing returning id`,
        [round.name, JSON.stringify(round), JSON.stringify(settings), salt, commitment],
      );
      if (begun.length === 0) return;
      await appendToAudit(sql, {
        at: round.startedAt,
        round: round.name,
        what: 'round-began',
        details: {
          lab: round.lab,
          tests: round.tests.map(({ id }) => id),
          runs: round.runs,
          labHash: round.labHash,
          isExam: round.isExam,
          host: settings.host,
          commitment,
          ...(from && { from: from.round.name }),
        },
      });
      // In one transaction, because a round without its hand-ins would give every student 0.
      const entry = { at: round.startedAt, round: round.name };
      if (from) await carryOver(sql, { from: from.id, to: Number(begun[0]?.['id']) }, entry);
    });
    const kept = await this.round(round.name);
    if (kept === undefined) throw new Error(`Round ${round.name} was begun and is not there.`);
    return kept;
  }

  /**
   * Keeps a hand-in. If it is the same as the student's existing one, that one is returned; else it is the
   * student's next attempt.
   *
   * @param after the attempt after which the student handed in earlier code again
   */
  async addHandIn(
    { id: round, round: { name } }: KeptRound,
    found: FoundHandIn,
    after?: number,
  ): Promise<KeptHandIn> {
    const { submission, digest, ...rest } = found;
    const hash = submission?.hash ?? '';
    // Where times are known, the same code at another time is another hand-in.
    const when =
      found.handedInAt ?? found.localTime ?? (after === undefined ? '' : `after ${after}`);
    const key = `${hash === '' ? digest : hash} ${when}`;
    return this.database.transaction(async (sql) => {
      // Lock the count of the student's attempts.
      await sql.query('select id from netsplit.round where id = $1 for update', [round]);
      const [known] = await sql.query(
        'select id, record from netsplit.hand_in where round = $1 and student = $2 and digest = $3',
        [round, found.student, key],
      );
      if (known !== undefined) return handInOf(known);
      if (submission !== undefined) {
        await sql.query(
          `insert into netsplit.submission (round, hash, record) values ($1, $2, $3)
           on conflict do nothing`,
          [round, hash, JSON.stringify(submission)],
        );
      }
      // The gradebook takes `Bob` and `bob` for one name, so they share one count.
      const [count] = await sql.query(
        'select count(*)::integer as count from netsplit.hand_in where round = $1 and lower(student) = lower($2)',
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

  /** Changes a platform's mark for a late hand-in, and records that it was changed. */
  async markLate(round: KeptRound, handIn: KeptHandIn, isLate: boolean): Promise<void> {
    const change = { isLate, hasLateMarkChanged: true };
    await this.#mark(round, handIn, change, 'late-mark-changed', { isLate });
  }

  /** Records what a later export of Gradescope says about a hand-in. The log names no student. */
  async followExport(round: KeptRound, handIn: KeptHandIn, change: ExportChange): Promise<void> {
    const details = { takenBack: change.takenBack ?? null };
    await this.#mark(round, handIn, change, 'export-changed', details);
  }

  async #mark(
    { round }: KeptRound,
    { id }: KeptHandIn,
    change: Partial<HandIn>,
    what: AuditEntry['what'],
    details: AuditEntry['details'],
  ): Promise<void> {
    await this.database.transaction(async (sql) => {
      const rows = await sql.query(
        'select id, record from netsplit.hand_in where id = $1 for update',
        [id],
      );
      for (const { id: _id, ...handIn } of rows.map(handInOf)) {
        await replaceRecord(sql, id, { ...handIn, ...change });
        await this.log({ round: round.name, what, details: { handIn: id, ...details } }, sql);
      }
    });
  }

  /** Keeps the ignored files with their reasons, so that every file can be accounted for. */
  async leaveOut({ id }: KeptRound, leftOut: readonly LeftOut[]): Promise<void> {
    for (const { path, why } of leftOut) {
      await this.database.query(
        `insert into netsplit.left_out (round, path, why) values ($1, $2, $3)
         on conflict (round, path) do update set why = excluded.why`,
        [id, path, why],
      );
    }
  }

  async leftOut({ id }: KeptRound): Promise<readonly LeftOut[]> {
    const rows = await this.database.query(
      'select path, why from netsplit.left_out where round = $1 order by path',
      [id],
    );
    return rows.map(({ path, why }) => ({ path: String(path), why: String(why) }));
  }

  /**
   * Records that all hand-ins under the name `student` belong to `belongsTo`, a student of the roster; undefined removes the record.
   *
   * @returns whether that changed anything
   */
  async assign(
    { id: round, round: { name } }: KeptRound,
    student: string,
    belongsTo: string | undefined,
  ): Promise<boolean> {
    return this.database.transaction(async (sql) => {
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

  /** Keeps the times that a gradebook has for hand-ins without a time of their own. */
  async rememberTimes({ id: round }: KeptRound, timed: readonly HandIn[]): Promise<void> {
    const times = new Map(
      timed.map(({ student, attempt, handedInAt }) => [`${attempt} ${student}`, handedInAt]),
    );
    await this.database.transaction(async (sql) => {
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

  async handIns({ id }: KeptRound): Promise<readonly KeptHandIn[]> {
    const rows = await this.database.query(
      'select id, record from netsplit.hand_in where round = $1 order by id',
      [id],
    );
    return rows.map(handInOf);
  }

  async submission({ id }: Pick<KeptRound, 'id'>, hash: string): Promise<Submission | undefined> {
    const [row] = await this.database.query(
      'select record from netsplit.submission where round = $1 and hash = $2',
      [id, hash],
    );
    // Only `addHandIn` writes this column.
    return row === undefined ? undefined : (row['record'] as Submission);
  }

  /** The current verdicts: for each test of each submission the one of the latest grading. A fault of the machine replaces none. */
  async verdicts(round: KeptRound): Promise<readonly Verdict[]> {
    const latest = new Map<string, Verdict>();
    for (const { verdict } of await this.allVerdicts(round)) {
      const key = `${verdict.submission} ${verdict.test}`;
      if (verdict.why !== 'machine' || !latest.has(key)) latest.set(key, verdict);
    }
    return [...latest.values()];
  }

  /** All verdicts, by submission, in the order of gradings. */
  async allVerdicts({ id }: KeptRound, submission?: string): Promise<readonly KeptVerdict[]> {
    const rows = await this.database.query(
      `select grading, record from netsplit.verdict
       where round = $1 and ($2::text is null or submission = $2)
       order by submission, grading, place`,
      [id, submission ?? null],
    );
    return rows.map((row) => ({
      grading: Number(row['grading']),
      verdict: verdictSchema.parse(row['record']),
    }));
  }

  /** The latest story of each test of each submission. All traces of a class can take gigabytes. */
  async stories(
    { id }: KeptRound,
    only: { readonly submission?: string; readonly test?: string } = {},
  ): Promise<readonly KeptStory[]> {
    const rows = await this.database.query(
      `select distinct on (submission, test) submission, record from netsplit.story
       where round = $1 and ($2::text is null or submission = $2) and ($3::text is null or test = $3)
       order by submission, test, grading desc`,
      [id, only.submission ?? null, only.test ?? null],
    );
    return rows.map(({ submission, record }) => ({
      ...storySchema.parse(record),
      submission: String(submission),
    }));
  }

  /** Keeps a decision. */
  async decide(
    { id: round, round: { name } }: KeptRound,
    decided: Omit<Decision, 'id' | 'at'>,
  ): Promise<Decision> {
    return this.database.transaction(async (sql) => {
      await sql.query('select id from netsplit.round where id = $1 for update', [round]);
      const [latest] = await sql.query(
        'select coalesce(max(id), 0) as id from netsplit.decision where round = $1',
        [round],
      );
      const decision = decisionSchema.parse({
        ...decided,
        id: Number(latest?.['id']) + 1,
        at: now(),
      });
      await sql.query(
        'insert into netsplit.decision (round, id, student, record) values ($1, $2, $3, $4)',
        [round, decision.id, decision.student ?? null, JSON.stringify(decision)],
      );
      const { test, by, kind } = decision;
      await appendToAudit(sql, {
        at: decision.at,
        round: name,
        what: 'decided',
        // Without the student and the reason, because the log outlives deleted data.
        details: { decision: decision.id, kind, by, ...(test === undefined ? {} : { test }) },
      });
      return decision;
    });
  }

  async decisions({ id }: KeptRound): Promise<readonly Decision[]> {
    const rows = await this.database.query(
      'select record from netsplit.decision where round = $1 order by id',
      [id],
    );
    return rows.map(({ record }) => decisionSchema.parse(record));
  }

  async log(entry: Omit<AuditEntry, 'at'>, sql: Sql = this.database): Promise<void> {
    await appendToAudit(sql, { at: now(), ...entry });
  }

  close(): Promise<void> {
    return this.database.close();
  }
}

/** This machine's time, for records only: clocks of machines differ. */
export function now(): string {
  return new Date().toISOString();
}

function roundOf(row: SqlRow): KeptRound {
  return {
    id: Number(row['id']),
    round: roundSchema.parse(row['record']),
    settings: roundSettingsSchema.parse(row['settings']),
    salt: String(row['salt']),
    commitment: String(row['commitment']),
  };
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
