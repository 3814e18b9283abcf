// The database interface of the class's store: PostgreSQL on a server or in this process, with the same SQL.
import type { Pool } from 'pg';
import { withoutPassword } from './address.ts';

export type SqlValue = string | number | boolean | null | readonly string[] | readonly number[];
export type SqlRow = Readonly<Record<string, unknown>>;

/** Runs statements, in the database or in a transaction. */
export interface Sql {
  /** Runs one statement; `$1` and so on stand for the values. */
  query(text: string, values?: readonly SqlValue[]): Promise<readonly SqlRow[]>;
  /** Runs several statements without values. */
  script(text: string): Promise<void>;
}

export interface Database extends Sql {
  /** `embedded`: in this process alone. `server`: shared with others. */
  readonly kind: 'embedded' | 'server';
  /** Commits when `work` resolves, and rolls back when it throws. */
  transaction<Result>(work: (sql: Sql) => Promise<Result>): Promise<Result>;
  close(): Promise<void>;
}

/** Makes an {@link Sql} of a client's two calls. */
export function sqlFrom(
  ask: (text: string, values: SqlValue[]) => Promise<{ readonly rows: readonly SqlRow[] }>,
  run: (text: string) => Promise<unknown>,
): Sql {
  return {
    query: async (text, values = []) => (await ask(text, [...values])).rows,
    script: async (text) => void (await run(text)),
  };
}

/** The database cannot be used. */
export class DatabaseUnavailable extends Error {
  override readonly name = 'DatabaseUnavailable';
  readonly hint =
    'Check that the server runs, that the user owns the database, and the password (in the address or in PGPASSWORD). Then run the same command again: all verdicts are kept.';
}

/**
 * A class on a PostgreSQL server.
 *
 * @param url `postgres://user:password@host:port/database`
 * @throws {DatabaseUnavailable} if the server does not answer
 */
export async function openServer(url: string): Promise<Database> {
  const { default: pg } = await import('pg');
  const pool = new pg.Pool({ connectionString: url, max: 4, application_name: 'netsplit' });
  // The pool replaces an idle connection that broke.
  pool.on('error', () => {});
  // The next statement reports a connection that broke during a transaction.
  pool.on('connect', (client) => client.on('error', () => {}));
  try {
    await pool.query('select 1');
  } catch (error) {
    await pool.end();
    throw unavailable(url, error);
  }
  const explain = (error: unknown): never => throwExplained(url, error);
  return {
    kind: 'server',
    ...sqlFrom(
      (text, values) => pool.query<SqlRow>(text, values).catch(explain),
      (text) => pool.query(text).catch(explain),
    ),
    transaction: (work) => inTransaction(pool, work).catch(explain),
    close: () => pool.end(),
  };
}

async function inTransaction<Result>(
  pool: Pool,
  work: (sql: Sql) => Promise<Result>,
): Promise<Result> {
  const client = await pool.connect();
  let broken: Error | undefined;
  try {
    await client.query('begin');
    const result = await work(
      sqlFrom(
        (text, values) => client.query<SqlRow>(text, values),
        (text) => client.query(text),
      ),
    );
    await client.query('commit');
    return result;
  } catch (error) {
    await client.query('rollback').catch((failed: Error) => (broken = failed));
    throw error;
  } finally {
    // Do not reuse a connection that cannot roll back.
    client.release(broken);
  }
}

/** The error classes of PostgreSQL that no statement causes: connection, login, unknown database, resources, shutdown; and missing rights. */
const OF_THE_SERVER = /^(08|28|3D|53|57P|42501|ECONN|EPIPE|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH)/;

/** Throws the error again, as {@link DatabaseUnavailable} if the server or the connection has failed. */
function throwExplained(url: string, error: unknown): never {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  const isOfServer =
    OF_THE_SERVER.test(code) || /^Connection terminated|connection error/.test(messageOf(error));
  throw isOfServer ? unavailable(url, error) : error;
}

function unavailable(url: string, error: unknown): DatabaseUnavailable {
  return new DatabaseUnavailable(
    `The database ${withoutPassword(url)} cannot be used: ${messageOf(error)}`,
  );
}

function messageOf(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(messageOf).join('; ');
  return error instanceof Error ? error.message : String(error);
}
