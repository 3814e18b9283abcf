import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Database, Sql } from './sql.ts';
import { now } from './kept.ts';

/** Prefix of the workers' temporary folders. */
export const WORK_FOLDER = 'netsplit-work-';

/**
 * Workers write heartbeats. If a worker writes none for some time (a lease), another worker takes its submissions
 * over, and removes its temporary files if its process was on the same machine and has ended.
 */
export class Heartbeat {
  readonly worker = randomUUID();
  readonly #database: Database;
  readonly #about = { host: hostname(), pid: process.pid, startedAt: now() };

  private constructor(database: Database) {
    this.#database = database;
  }

  static async begin(database: Database): Promise<Heartbeat> {
    const own = new Heartbeat(database);
    await database.query('insert into netsplit.worker (id, about) values ($1, $2)', [
      own.worker,
      JSON.stringify(own.#about),
    ]);
    return own;
  }

  /** Records this worker's temporary folder, and its lease, which decides how often it writes a heartbeat. */
  async worksIn(folder: string, leaseMs?: number): Promise<void> {
    await this.#database.query('update netsplit.worker set about = $2 where id = $1', [
      this.worker,
      JSON.stringify({ ...this.#about, folder, leaseMs }),
    ]);
  }

  /** Writes a heartbeat. Call it several times within a lease. */
  async beat(): Promise<void> {
    await this.#database.query(
      'update netsplit.worker set seen_at = now(), is_gone = false where id = $1',
      [this.worker],
    );
  }

  /**
   * Returns the workers without a heartbeat for this lease and for their own, and marks them, so that only one worker gets each of them. In an embedded
   * database all other workers are lost, because only this process has it open.
   */
  async claimLostWorkers(sql: Sql, leaseMs: number): Promise<readonly string[]> {
    const isAlone = this.#database.kind === 'embedded';
    const lost = await sql.query(
      `update netsplit.worker set is_gone = true
       where id in (
         select id from netsplit.worker
         where id <> $1 and not is_gone
           and ($2 or seen_at < now() - make_interval(
             secs => greatest($3::double precision, (about->>'leaseMs')::double precision) / 1000))
         for update skip locked)
       returning id, about`,
      [this.worker, isAlone, leaseMs],
    );
    for (const { about } of lost) removeFolderOf(about);
    return lost.map(({ id }) => String(id));
  }

  async end(): Promise<void> {
    await this.#database.query('update netsplit.worker set is_gone = true where id = $1', [
      this.worker,
    ]);
  }
}

/** Removes the temporary folder of a lost worker of this machine, and no other path that its record may name. */
function removeFolderOf(about: unknown): void {
  const { host, pid, folder } = (about ?? {}) as Readonly<Record<string, unknown>>;
  if (host !== hostname() || typeof folder !== 'string') return;
  // A worker that was only paused still needs its files.
  if (typeof pid === 'number' && pid !== process.pid && isRunning(pid)) return;
  if (dirname(folder) !== tmpdir() || !folder.startsWith(join(tmpdir(), WORK_FOLDER))) return;
  rmSync(folder, { recursive: true, force: true });
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
