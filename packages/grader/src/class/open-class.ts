import { join } from 'node:path';
import { withoutPassword } from './address.ts';
import { hasEmbedded, openEmbedded } from './embedded.ts';
import { lockFolder } from './lock.ts';
import { type Database, openServer } from './sql.ts';
import { ClassStore } from './store.ts';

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
  const folder = join(place.out, 'database');
  if (mustExist && !hasEmbedded(folder)) throw new NoClass(`No class is kept in ${place.out}.`);
  const unlock = await lockFolder(place.out);
  try {
    return await ClassStore.open(
      withUnlockOnClose(await openEmbedded(folder, { onUpgrade }), unlock),
    );
  } catch (error) {
    await unlock();
    throw error;
  }
}

async function openOnServer(url: string, mustExist: boolean): Promise<ClassStore> {
  const database = await openServer(url);
  try {
    const [row] = await database.query(`select to_regnamespace('netsplit') is null as is_empty`);
    if (mustExist && row?.['is_empty'] === true)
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
