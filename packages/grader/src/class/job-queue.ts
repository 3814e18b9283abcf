import type { Db, PgBoss } from 'pg-boss';
import type { Database, Sql, SqlValue } from './sql.ts';
import type { KeptRound } from './kept.ts';

/** Longer than any round: heartbeats find lost workers, so jobs must not expire by themselves. */
const EXPIRES_S = 23 * 3600;
const KEPT_S = 400 * 24 * 3600;
/** Not the default, `pgboss`: older classes have the tables of pg-boss 10 there, which later versions cannot migrate. */
const SCHEMA = 'netsplit_queue';

/**
 * The waiting gradings, kept by pg-boss: a queue for each round, with ids of gradings. Each call is part of the given
 * transaction.
 */
export class JobQueue {
  readonly #boss: PgBoss;
  readonly #retryDelayS: number;
  readonly #queues = new Set<string>();

  private constructor(boss: PgBoss, retryDelayS: number) {
    this.#boss = boss;
    this.#retryDelayS = retryDelayS;
  }

  /** @param retryDelayS delay before a failed job is tried again */
  static async open(database: Database, retryDelayS: number): Promise<JobQueue> {
    const { PgBoss: Boss } = await import('pg-boss');
    const boss = new Boss({
      db: bossOn(database),
      schema: SCHEMA,
      backend: database.kind === 'embedded' ? 'pglite' : 'postgres',
      registerInstance: false,
      // No background timers: heartbeats find lost jobs, and finished jobs are kept.
      supervise: false,
      schedule: false,
    });
    boss.on('error', () => {});
    await boss.start();
    return new JobQueue(boss, retryDelayS);
  }

  /** Creates the queue of a round. Call it before the transaction that first uses the queue. */
  async prepare(round: KeptRound): Promise<void> {
    const name = nameOf(round);
    if (this.#queues.has(name)) return;
    await this.#boss.createQueue(name);
    this.#queues.add(name);
  }

  /** Does nothing if the queue has or had this job. */
  async add(sql: Sql, round: KeptRound, id: string, isFirst: boolean): Promise<void> {
    // A person waits for a regrade, so it goes first.
    await this.#insert(sql, round, id, isFirst ? 0 : 1);
  }

  /** Puts a job behind all others. */
  async putLast(sql: Sql, round: KeptRound, id: string): Promise<void> {
    await this.#boss.deleteJob(nameOf(round), id, { db: bossOn(sql) });
    await this.#insert(sql, round, id, -1);
  }

  async #insert(sql: Sql, round: KeptRound, id: string, priority: number): Promise<void> {
    await this.#boss.insert(
      nameOf(round),
      [
        {
          id,
          data: {},
          // We count the attempts ourselves, so the queue must never drop a job.
          retryLimit: 1000,
          // Other jobs go first; the cause may be gone by then.
          retryDelay: this.#retryDelayS,
          expireInSeconds: EXPIRES_S,
          retentionSeconds: KEPT_S,
          priority,
        },
      ],
      { db: bossOn(sql) },
    );
  }

  /** Takes the next job; undefined if none waits. No other worker gets it. */
  async next(sql: Sql, round: KeptRound): Promise<string | undefined> {
    const [job] = await this.#boss.fetch(nameOf(round), { batchSize: 1, db: bossOn(sql) });
    return job?.id;
  }

  async complete(sql: Sql, round: KeptRound, id: string): Promise<void> {
    await this.#boss.complete(nameOf(round), id, {}, { db: bossOn(sql) });
  }

  /** Puts a job back. */
  async putBack(sql: Sql, round: KeptRound, id: string): Promise<void> {
    await this.#boss.fail(nameOf(round), id, {}, { db: bossOn(sql) });
  }

  /** The database stays open. */
  async close(): Promise<void> {
    await this.#boss.stop({ graceful: false });
  }
}

function nameOf({ id }: KeptRound): string {
  return `round-${id}`;
}

/** Runs the queue's statements in the given transaction. */
function bossOn(sql: Sql): Db {
  return {
    executeSql: async (text, values) => {
      if (values !== undefined && values.length > 0) {
        return { rows: [...(await sql.query(text, values as SqlValue[]))] };
      }
      // pg-boss sends its set-up as several statements at once, without values.
      if (/^\s*(select|with)\b/i.test(text)) return { rows: [...(await sql.query(text))] };
      await sql.script(text);
      return { rows: [] };
    },
  };
}
