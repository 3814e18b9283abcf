import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { withoutPassword } from './address.ts';
import { hasEmbedded, openEmbedded } from './embedded.ts';
import { lockFolder } from './lock.ts';
import { needsMigration } from './schema.ts';
import { type Database, openServer } from './sql.ts';
import { ClassStore } from './store.ts';
import { needsUpgrade } from './upgrade-embedded.ts';

/** The place where a class is kept. */
export type ClassPlace =
  /** The folder of the results. Only one process at a time can open it. */
  | { readonly out: string }
  /** On a PostgreSQL server, `postgres://…`. */
  | { readonly url: string };

/** No class is kept at this place. */
export class NoClass extends Error {
  override readonly name = 'InputError';
  readonly hint =
    'Name the folder that a class was graded into (--out), or its database (--database).';
}

/** An earlier version wrote this class, and it has not been converted yet. */
export class OlderClass extends Error {
  override readonly name = 'InputError';
  readonly hint = 'Any other command converts it, such as: npx netsplit grade audit --out <folder>';

  constructor() {
    super('An earlier version of Netsplit wrote the class, and a dry run converts nothing.');
  }
}

/**
 * Opens the store of a class, and creates it if necessary.
 *
 * @param options.mustExist do not create it
 * @param options.onUpgrade called after a folder of an earlier version was converted
 * @throws {NoClass}
 * @throws {ClassInUse} if another process has it open
 * @throws {DatabaseUnavailable}
 */
export async function openClass(
  place: ClassPlace,
  {
    mustExist = false,
    onUpgrade,
  }: { readonly mustExist?: boolean; readonly onUpgrade?: () => void } = {},
): Promise<ClassStore> {
  if ('url' in place) return openOnServer(place.url, mustExist);
  if (mustExist && !hasEmbedded(databaseIn(place.out)))
    throw new NoClass(`No class is kept in ${place.out}.`);
  const database = await openLocked(place.out, onUpgrade);
  try {
    return await ClassStore.open(database);
  } catch (error) {
    await database.close();
    throw error;
  }
}

/**
 * Opens a class without creating or converting it. Undefined if none is kept at this place.
 *
 * @throws {OlderClass}
 * @throws {ClassInUse}
 * @throws {DatabaseUnavailable}
 */
export async function lookAtClass(place: ClassPlace): Promise<ClassStore | undefined> {
  const database = 'url' in place ? await openServer(place.url) : await existingIn(place.out);
  let store: ClassStore | undefined;
  try {
    if (database === undefined || (await isEmpty(database))) return undefined;
    if (await needsMigration(database)) throw new OlderClass();
    store = await ClassStore.open(database);
    return store;
  } finally {
    if (store === undefined) await database?.close();
  }
}

async function existingIn(out: string): Promise<Database | undefined> {
  const folder = databaseIn(out);
  if (!hasEmbedded(folder)) return undefined;
  // A class without this folder is in the middle of its conversion.
  if (!existsSync(folder) || needsUpgrade(folder)) throw new OlderClass();
  return openLocked(out);
}

function databaseIn(out: string): string {
  return join(out, 'database');
}

async function openLocked(out: string, onUpgrade?: () => void): Promise<Database> {
  const unlock = await lockFolder(out);
  try {
    return withUnlockOnClose(await openEmbedded(databaseIn(out), { onUpgrade }), unlock);
  } catch (error) {
    await unlock();
    throw error;
  }
}

async function isEmpty(database: Database): Promise<boolean> {
  const [row] = await database.query(`select to_regnamespace('netsplit') is null as is_empty`);
  return row?.['is_empty'] === true;
}

async function openOnServer(url: string, mustExist: boolean): Promise<ClassStore> {
  const database = await openServer(url);
  try {
    if (mustExist && (await isEmpty(database)))
      throw new NoClass(`No class is kept in ${withoutPassword(url)}.`);
    return await ClassStore.open(database);
  } catch (error) {
    await database.close();
    throw error;
  }
}

function withUnlockOnClose(database: Database, unlock: () => Promise<void>): Database {
  return {
    ...database,
    close: async () => {
      await database.close();
      await unlock();
    },
  };
}
