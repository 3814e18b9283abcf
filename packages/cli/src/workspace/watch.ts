import { existsSync, type FSWatcher, readdirSync, statSync, watch } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ExitCode } from '../exit-code.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { InputError } from '../errors.ts';

// An editor's save is several events (truncate, write, rename): wait for a moment of quiet. Longer would be felt.
const QUIET_MS = 15;
const LOOK_EVERY_MS = 250;
const RETURN_WITHIN_MS = 1000;

/** Runs `work` now and after every change in `folder`, one at a time, until the process is stopped. */
export async function watchFolder(
  folder: string,
  terminal: Terminal,
  work: () => Promise<void>,
): Promise<ExitCode> {
  let running = false;
  let changed = false;
  let timer: NodeJS.Timeout | undefined;
  let fail: (error: unknown) => void = () => {};

  const run = async (): Promise<void> => {
    if (running) return;
    running = true;
    try {
      do {
        changed = false;
        terminal.clearScreen();
        await work();
        // Git may be about to make the folder anew.
        if (!existsSync(folder)) await sleep(RETURN_WITHIN_MS);
        // The watcher of a folder ends with the folder, without an event.
        if (!existsSync(folder)) {
          throw new InputError(
            `${folder} is gone, so there is nothing left to watch.`,
            'Run the command again: a lab without src/ gets a new one from its starter.',
          );
        }
        terminal.say(terminal.colours.dim(`Watching ${folder}; Ctrl-C ends.`));
      } while (changed);
    } finally {
      running = false;
    }
  };

  return new Promise<never>((_, reject) => {
    fail = reject;
    new Folders(folder, fail).onChange(() => {
      changed = true;
      clearTimeout(timer);
      timer = setTimeout(() => void run().catch(fail), QUIET_MS);
    });
    void run().catch(fail);
  });
}

/**
 * Watches a folder and those inside it, each by itself. On Linux, Node's own recursive watching follows the file that had a name,
 * not the name: after an editor has saved by renaming a new file into its place, it sees no further change.
 */
export class Folders {
  readonly #folder: string;
  readonly #fail: (error: unknown) => void;
  readonly #watchers = new Map<
    string,
    { readonly identity: string; readonly watcher: FSWatcher }
  >();
  #looking: NodeJS.Timeout | undefined;

  constructor(folder: string, fail: (error: unknown) => void) {
    this.#folder = folder;
    this.#fail = fail;
  }

  onChange(tell: () => void): void {
    this.#watchAll(tell);
    // Git and `netsplit reset` remove the folder and make it anew, which no watcher of the old one sees.
    this.#looking = setInterval(() => {
      const identity = identityOf(this.#folder);
      if (identity === undefined || identity === this.#watchers.get(this.#folder)?.identity) return;
      this.#watchAll(tell);
      tell();
    }, LOOK_EVERY_MS);
  }

  close(): void {
    clearInterval(this.#looking);
    for (const { watcher } of this.#watchers.values()) watcher.close();
  }

  #watchAll(tell: () => void): void {
    try {
      this.#watchNew(tell);
    } catch (error) {
      // A folder was removed meanwhile.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }

  #watchNew(tell: () => void): void {
    for (const path of foldersIn(this.#folder)) {
      const identity = identityOf(path);
      const known = this.#watchers.get(path);
      if (identity === undefined || known?.identity === identity) continue;
      // Another folder has taken the name.
      known?.watcher.close();
      const watcher = watch(path, (_, name) => {
        if (name !== null && isOfTools(name)) return;
        this.#watchAll(tell);
        tell();
      });
      watcher.on('error', (error) => {
        watcher.close();
        this.#watchers.delete(path);
        if (path === this.#folder) this.#fail(error);
      });
      this.#watchers.set(path, { identity, watcher });
    }
  }
}

/** A new folder often gets the inode of one that was just removed. */
function identityOf(folder: string): string | undefined {
  const stat = statSync(folder, { throwIfNoEntry: false });
  return stat && `${stat.ino} ${stat.birthtimeMs}`;
}

/** Whether a file or folder holds no code: what tools keep, such as logs and the traces of failures, which each run writes. */
const isOfTools = (name: string): boolean =>
  name.startsWith('.') ||
  /\.(log|txt|csv|jsonl|ndjson|prof)$/i.test(name) ||
  name === 'node_modules' ||
  name === '__pycache__';

function foldersIn(folder: string): readonly string[] {
  if (!existsSync(folder)) return [];
  const inside = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !isOfTools(entry.name))
    .flatMap(({ name }) => foldersIn(join(folder, name)));
  return [folder, ...inside];
}
