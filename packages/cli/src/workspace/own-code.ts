import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmdirSync,
  rmSync,
  unlinkSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { homeOf } from './desk.ts';
import { InputError } from '../errors.ts';

/** The student's own code of a lab: `src/`, made from `starter/`. */
export const ownCode = (lab: Lab): string => join(lab.dir, 'src');

export function hasOwnCode(lab: Lab): boolean {
  try {
    return readdirSync(ownCode(lab)).length > 0;
  } catch {
    return false;
  }
}

/** Whether `src/` has the files of the starter, unchanged. */
export function isStarter(lab: Lab): boolean {
  const contentsOf = (folder: string): string =>
    JSON.stringify(
      readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((path) => path.endsWith('.ts') && !basename(path).startsWith('.'))
        .sort()
        .map((path) => [path, readFileSync(join(folder, path), 'utf8')]),
    );
  return contentsOf(ownCode(lab)) === contentsOf(starterOf(lab));
}

/** The folder with the code that a student begins with. @throws {InputError} if the lab has none */
export function starterOf(lab: Lab): string {
  const starter = join(lab.dir, 'starter');
  if (existsSync(starter)) return starter;
  throw new InputError(
    `${lab.name} has ${hasOwnCode(lab) ? 'no starter/' : 'neither src/ nor starter/'}.`,
    'The lab is incomplete: get it again (git status shows what is missing from a clone).',
  );
}

/** Makes `src/` from the starter if there is none. Returns whether it did. */
export function ensureOwnCode(lab: Lab): boolean {
  if (hasOwnCode(lab)) return false;
  const starter = starterOf(lab);
  // Copied as a whole or not at all: a half-copied src/ would look like the student's own work.
  const temporary = join(lab.dir, `.src-${process.pid}`);
  try {
    cpSync(starter, temporary, { recursive: true });
    makeRoom(ownCode(lab));
    renameSync(temporary, ownCode(lab));
  } catch (error) {
    rmSync(temporary, { recursive: true, force: true });
    // Another command made it at the same moment.
    if (hasOwnCode(lab)) return false;
    throw error;
  }
  return true;
}

/** Removes an empty folder or a link. Anything else may be the student's work. */
function makeRoom(src: string): void {
  const found = lstatSync(src, { throwIfNoEntry: false });
  if (found === undefined) return;
  if (found.isFile()) {
    throw new InputError(
      `${src} is a file, but your code belongs in a folder of that name.`,
      'Give the file another name, and type this again.',
    );
  }
  if (found.isSymbolicLink()) unlinkSync(src);
  else rmdirSync(src);
}

/**
 * Moves the student's code to `.netsplit/backups`. Returns the new folder, or undefined if there was no
 * code.
 */
export function backUpOwnCode(lab: Lab, now: Date): string | undefined {
  if (!hasOwnCode(lab)) return undefined;
  const folder = join(homeOf(lab), '.netsplit', 'backups', lab.name);
  mkdirSync(folder, { recursive: true });
  const stamp = now
    .toISOString()
    .replace(/\.\d+Z$/, '')
    .replaceAll(':', '-');
  let backup = join(folder, stamp);
  for (let count = 2; existsSync(backup); count++) backup = join(folder, `${stamp}-${count}`);
  // Copied and then removed, not renamed: a copy that fails half-way (a full disk) leaves the original as it was.
  try {
    cpSync(realpathSync(ownCode(lab)), backup, {
      recursive: true,
      errorOnExist: true,
      preserveTimestamps: true,
      // A link made absolute would lead to the new src, and what it showed would be lost with the old one.
      verbatimSymlinks: true,
    });
  } catch (error) {
    rmSync(backup, { recursive: true, force: true });
    throw error;
  }
  rmSync(ownCode(lab), { recursive: true });
  return backup;
}
