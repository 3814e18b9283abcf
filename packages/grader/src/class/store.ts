import { storySchema } from '../grade/story.ts';
import { type Verdict, verdictSchema } from '../grade/verdict.ts';
import type { LeftOut } from '../intake/class-files.ts';
import type { Submission } from '../intake/intake.ts';
import { appendToAudit, type AuditEntry } from './audit.ts';
import { carryOver } from './carry-over.ts';
import {
  addHandIn,
  assignHandIns,
  handInsOf,
  markHandIn,
  markOtherNumber,
  rememberTimes,
} from './hand-in-table.ts';
import {
  type FoundHandIn,
  type KeptHandIn,
  type KeptRound,
  type KeptStory,
  type KeptVerdict,
  now,
} from './kept.ts';
import type { ExportChange } from './later-export.ts';
import { type Decision, decisionSchema, type HandIn, type Round, roundSchema } from './records.ts';
import { type RoundSettings, roundSettingsSchema } from './round-settings.ts';
import { migrate } from './schema.ts';
import type { SeedSet } from './seeds.ts';
import type { Database, Sql, SqlRow } from './sql.ts';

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
  addHandIn(round: KeptRound, found: FoundHandIn, after?: number): Promise<KeptHandIn> {
    return addHandIn(this.database, round, found, after);
  }

  /** Changes a platform's mark for a late hand-in, and records that it was changed. */
  async markLate(round: KeptRound, handIn: KeptHandIn, isLate: boolean): Promise<void> {
    const change = { isLate, hasLateMarkChanged: true };
    await markHandIn(this.database, round, handIn, change, 'late-mark-changed', { isLate });
  }

  /** Records what a later export of Gradescope says about a hand-in. The log names no student. */
  async followExport(round: KeptRound, handIn: KeptHandIn, change: ExportChange): Promise<void> {
    const details = { takenBack: change.takenBack ?? null };
    await markHandIn(this.database, round, handIn, change, 'export-changed', details);
  }

  /** Records that the name of a hand-in had another number on Brightspace in an earlier round. */
  markOtherNumber(handIn: KeptHandIn): Promise<void> {
    return markOtherNumber(this.database, handIn);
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
  assign(round: KeptRound, student: string, belongsTo: string | undefined): Promise<boolean> {
    return assignHandIns(this.database, round, student, belongsTo);
  }

  /** Keeps the times that a gradebook has for hand-ins without a time of their own. */
  rememberTimes(round: KeptRound, timed: readonly HandIn[]): Promise<void> {
    return rememberTimes(this.database, round, timed);
  }

  handIns(round: KeptRound): Promise<readonly KeptHandIn[]> {
    return handInsOf(this.database, round);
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

function roundOf(row: SqlRow): KeptRound {
  return {
    id: Number(row['id']),
    round: roundSchema.parse(row['record']),
    settings: roundSettingsSchema.parse(row['settings']),
    salt: String(row['salt']),
    commitment: String(row['commitment']),
  };
}
