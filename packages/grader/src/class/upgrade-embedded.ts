// PostgreSQL cannot open the files of another major version. So the earlier PGlite reads an older class, and its rows are copied.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PGlite } from '@electric-sql/pglite';
import { migrate } from './schema.ts';
import type { Database } from './sql.ts';

/** The functions that both versions of PGlite have. */
type Engine = Pick<PGlite, 'query' | 'exec' | 'close'>;

const INSTALL = 'npm install pglite-18@npm:@electric-sql/pglite@0.5.16';

/** The package that reads an older class is missing. */
class NoOlderEngine extends Error {
  override readonly name = 'InputError';
  readonly hint = `Type once: ${INSTALL}`;
}

/** Whether PostgreSQL 18 wrote this folder. */
export function needsUpgrade(folder: string): boolean {
  const file = join(folder, 'PG_VERSION');
  return existsSync(file) && readFileSync(file, 'utf8').trim() === '18';
}

/**
 * Copies the class in a folder of PostgreSQL 18 into an empty database, and compares each table. The queue is left out: it is
 * filled again from the unfinished gradings.
 */
export async function copyOlderClass(
  folder: string,
  to: Engine,
  database: Database,
): Promise<void> {
  const from = await openOlder(folder);
  try {
    const { rows: tables } = await from.query<{ name: string }>(
      `select format('%I.%I', schemaname, tablename) as name from pg_tables where schemaname = 'netsplit'`,
    );
    if (tables.length === 0) return;
    const { rows: migrations } = await from.query('select from netsplit.migration');
    await migrate(database, migrations.length);
    // Triggers would hash the audit log again, and foreign keys would ask for an order of the tables.
    await to.exec('set session_replication_role = replica; delete from netsplit.migration');
    for (const { name } of tables) await copyTable(name, from, to);
    await copySequences(from, to);
  } finally {
    await from.close();
  }
}

async function openOlder(folder: string): Promise<Engine> {
  const { PGlite: Older } = await import('pglite-18').catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
    throw new NoOlderEngine(
      `An earlier version wrote the class in ${folder}. Converting it needs a package that is not installed.`,
    );
  });
  const startParams = [...Older.defaultStartParams, '-c', 'shared_buffers=16MB'];
  return Older.create({ dataDir: folder, startParams });
}

async function copyTable(name: string, from: Engine, to: Engine): Promise<void> {
  // `/dev/blob` is PGlite's file for `copy`. An empty table gives no blob.
  const { blob } = await from.query(`copy ${name} to '/dev/blob'`);
  if (blob !== undefined) await to.query(`copy ${name} from '/dev/blob'`, [], { blob });
  if ((await digestOf(name, from)) !== (await digestOf(name, to))) {
    throw new Error(`the copy of ${name} differs from the original, which is kept`);
  }
}

async function digestOf(table: string, engine: Engine): Promise<string | null | undefined> {
  const { rows } = await engine.query<{ digest: string | null }>(
    `select md5(string_agg(hash, '' order by hash collate "C")) as digest
     from (select md5(line::text) as hash from ${table} as line) as hashes`,
  );
  return rows[0]?.digest;
}

async function copySequences(from: Engine, to: Engine): Promise<void> {
  const { rows } = await from.query<{ name: string; last: number }>(
    `select format('%I.%I', schemaname, sequencename) as name, last_value::integer as last
     from pg_sequences where schemaname = 'netsplit' and last_value is not null`,
  );
  for (const { name, last } of rows) await to.query('select setval($1, $2)', [name, last]);
}
