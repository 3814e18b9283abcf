// PostgreSQL in this process: no installation, one folder.
import { existsSync, fsyncSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import type { PGlite, Transaction } from '@electric-sql/pglite';
import { copyEmptyDatabase, keepEmptyDatabase } from './empty-database.ts';
import { type Database, type Sql, sqlFrom, type SqlRow } from './sql.ts';
import { sync, syncAll } from './sync.ts';
import { copyOlderClass, needsUpgrade } from './upgrade-embedded.ts';

/** The ending of an older database's folder, while its copy takes its place. */
const REPLACED = '.replaced-by-upgrade';

/** The functions of PGlite's file system that we replace; it has no types of its own. */
interface FileSystemModule {
  readonly NODEFS: {
    readonly stream_ops: { fsync?: (stream: OpenStream) => number };
    realPath(node: unknown): string;
  };
}

interface OpenStream {
  readonly node: unknown;
  /** Descriptor of the real file; a folder has none. */
  readonly nfd?: number;
}

export interface EmbeddedOptions {
  /** Called for every file or folder that is synced. Tests count the calls. */
  readonly onSync?: (path: string) => void;
  /** Called after a database of an earlier version was converted. */
  readonly onUpgrade?: (() => void) | undefined;
}

/**
 * A class in a folder of its own. Only one process may have it open: see `lock.ts`.
 *
 * By default PGlite never syncs: it starts PostgreSQL with `-F`, and its file system ignores sync calls. That survives
 * `kill -9` but no power cut. So we start it without `-F` and make its sync calls real: after a commit or a checkpoint the
 * data is on the disk.
 *
 * @see docs/decisions/0015
 */
export async function openEmbedded(
  folder: string,
  { onSync, onUpgrade }: EmbeddedOptions = {},
): Promise<Database> {
  const replaced = `${folder}${REPLACED}`;
  // A process has died between the two renames of an upgrade.
  if (!existsSync(folder) && existsSync(replaced)) renameSync(replaced, folder);
  // A database that was only half made, because its process died, is made again.
  const unfinished = `${folder}.new`;
  if (!existsSync(folder)) {
    await createEmpty(unfinished, onSync);
    syncAll(unfinished);
    moveDurably(unfinished, folder);
  } else if (needsUpgrade(folder)) {
    await createEmpty(unfinished, onSync);
    await fillFromOlder(unfinished, folder, onSync);
    syncAll(unfinished);
    rmSync(replaced, { recursive: true, force: true });
    moveDurably(folder, replaced);
    moveDurably(unfinished, folder);
    onUpgrade?.();
  }
  // The older files must not stay: they would keep the data of students who are deleted later.
  rmSync(replaced, { recursive: true, force: true });
  return databaseOn(await start(folder, onSync));
}

/** Whether {@link openEmbedded} would find a database, and not create one. */
export function hasEmbedded(folder: string): boolean {
  return existsSync(folder) || existsSync(`${folder}${REPLACED}`);
}

function moveDurably(from: string, to: string): void {
  renameSync(from, to);
  sync(dirname(to));
}

async function createEmpty(folder: string, onSync: EmbeddedOptions['onSync']): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  if (copyEmptyDatabase(folder)) return;
  mkdirSync(folder, { recursive: true });
  const fresh = await start(folder, onSync);
  await fresh.close();
  keepEmptyDatabase(folder);
}

async function fillFromOlder(
  folder: string,
  older: string,
  onSync: EmbeddedOptions['onSync'],
): Promise<void> {
  const engine = await start(folder, onSync);
  try {
    await copyOlderClass(older, engine, databaseOn(engine));
  } finally {
    await engine.close();
  }
}

function databaseOn(engine: PGlite): Database {
  return {
    kind: 'embedded',
    ...sqlOn(engine),
    transaction: (work) => engine.transaction((transaction) => work(sqlOn(transaction))),
    close: () => engine.close(),
  };
}

async function start(folder: string, onSync: EmbeddedOptions['onSync']): Promise<PGlite> {
  // V8 would optimize much of PostgreSQL for a few queries, which takes a second longer than they do. Now only hot code is optimized.
  setFlagsFromString('--wasm-tiering-budget=200000000');
  const [{ PGlite: Engine }, { NodeFS }] = await Promise.all([
    import('@electric-sql/pglite'),
    import('@electric-sql/pglite/nodefs'),
  ]);
  class SyncedFiles extends NodeFS {
    override async init(...args: Parameters<InstanceType<typeof NodeFS>['init']>) {
      const made = await super.init(...args);
      const { preRun } = made.emscriptenOpts;
      const hook = (module: unknown): void => {
        const { NODEFS } = module as FileSystemModule;
        NODEFS.stream_ops.fsync = ({ node, nfd }) => {
          const path = NODEFS.realPath(node);
          if (nfd === undefined) sync(path);
          else fsyncSync(nfd);
          onSync?.(path);
          return 0;
        };
      };
      return { emscriptenOpts: { ...made.emscriptenOpts, preRun: [...(preRun ?? []), hook] } };
    }
  }
  const engine = new Engine({
    dataDir: folder,
    fs: new SyncedFiles(folder),
    startParams: [
      ...Engine.defaultStartParams.filter((param) => param !== '-F'),
      '-c',
      'fsync=on',
      // Other sync methods of PostgreSQL would not call our function.
      '-c',
      'wal_sync_method=fsync',
      '-c',
      'synchronous_commit=on',
      '-c',
      'full_page_writes=on',
      // Remove old log files instead of reusing them: they would still contain deleted data.
      '-c',
      'wal_recycle=off',
      // PostgreSQL clears its buffers at each start, which with the default of 128 MB takes half of the time. The system caches the files too.
      '-c',
      'shared_buffers=16MB',
    ],
  });
  await engine.waitReady;
  return engine;
}

function sqlOn(at: PGlite | Transaction): Sql {
  return sqlFrom(
    (text, values) => at.query<SqlRow>(text, values),
    (text) => at.exec(text),
  );
}
