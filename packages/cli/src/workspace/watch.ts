import { existsSync, type FSWatcher, readdirSync, statSync, watch } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ExitCode } from '../exit-code.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { InputError } from '../errors.ts';

// An editor's save is several events (truncate, write, rename): wait for a moment of quiet. Longer would be felt.
const QUIET_MS = 15;
const LOOK_EVERY_MS = 250;
const RETURN_WITHIN_MS = 1000;

/**
 * Runs `work` now and after every change in `folder`, one at a time, until the process is stopped.
 *
 * @param work gets a signal of the next change, after which its result is out of date
 */
export async function watchFolder(
  folder: string,
  terminal: Terminal,
  work: (outdated: AbortSignal) => Promise<void>,
): Promise<ExitCode> {
  let running = false;
  let changed = new AbortController();
  let changedFile: string | undefined;
  let timer: NodeJS.Timeout | undefined;
  let fail: (error: unknown) => void = () => {};

  const run = async (): Promise<void> => {
    if (running) return;
    running = true;
    try {
      do {
        changed = new AbortController();
        terminal.clearScreen();
        // A program that writes a file beside itself starts run after run.
        if (changedFile !== undefined)
          terminal.say(terminal.colours.dim(`${changedFile} has changed.`));
        await work(changed.signal);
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
      } while (changed.signal.aborted);
    } finally {
      running = false;
    }
  };

  return new Promise<never>((_, reject) => {
    fail = reject;
    new Folders(folder, fail).onChange((name) => {
      changedFile = name;
      changed.abort();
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
  /** The links to files, with the times at which their targets changed. No watcher of a folder sees such a change. */
  readonly #links = new Map<string, number | undefined>();
  #looking: NodeJS.Timeout | undefined;

  constructor(folder: string, fail: (error: unknown) => void) {
    this.#folder = folder;
    this.#fail = fail;
  }

  onChange(tell: Tell): void {
    this.#watchAll(tell);
    // Git and `netsplit reset` remove the folder and make it anew, which no watcher of the old one sees.
    this.#looking = setInterval(() => {
      for (const [link, knownMs] of this.#links) {
        this.#links.set(link, targetChangedMs(link));
        if (this.#links.get(link) !== knownMs) tell(basename(link));
      }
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

  #watchAll(tell: Tell): void {
    try {
      this.#watchNew(tell);
    } catch (error) {
      // A folder was removed meanwhile.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }

  #watchNew(tell: Tell): void {
    for (const path of foldersIn(this.#folder)) {
      for (const link of linksIn(path)) {
        if (!this.#links.has(link)) this.#links.set(link, targetChangedMs(link));
      }
      const identity = identityOf(path);
      const known = this.#watchers.get(path);
      if (identity === undefined || known?.identity === identity) continue;
      // Another folder has taken the name.
      known?.watcher.close();
      const watcher = watch(path, (_, name) => {
        if (name !== null && isOfTools(name)) return;
        this.#watchAll(tell);
        tell(name ?? undefined);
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

/** Gets the name of the changed file, if it is known. */
type Tell = (name?: string) => void;

function linksIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isSymbolicLink() && !isOfTools(entry.name))
    .map(({ name }) => join(folder, name));
}

function targetChangedMs(link: string): number | undefined {
  const target = existsSync(link) ? statSync(link, { throwIfNoEntry: false }) : undefined;
  return target?.isFile() === true ? target.ctimeMs : undefined;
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
