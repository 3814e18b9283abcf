import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { MARKER } from '@netsplit/course';
import { addedTo } from './added-files.ts';
import { HandoutRefused } from './handout-refused.ts';

/**
 * Refuses to overwrite anything except an earlier handout, and that only with `force`. @throws
 * {HandoutRefused}
 */
export function refuseToOverwrite(folder: string, force: boolean): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) {
    throw new HandoutRefused(`${folder} is a file.`, 'Name a new folder.');
  }
  if (readdirSync(folder).length === 0) return;
  if (!existsSync(join(folder, MARKER))) {
    throw new HandoutRefused(
      `${folder} is neither empty nor a handout.`,
      'Nothing was written. Name a new folder.',
    );
  }
  if (!force) {
    throw new HandoutRefused(
      `${folder} already contains a handout.`,
      'Nothing was written. To replace it, including all changes made in it, use --force.',
    );
  }
  const added = existsSync(join(folder, 'packages/grader')) ? addedTo(folder) : [];
  if (added.length > 0) {
    throw new HandoutRefused(
      `${folder} is the staff’s copy, and what was added to it may be grades, hand-ins or hidden tests: ${added.join(', ')}.`,
      'Nothing was written. Move them elsewhere, or name a new folder.',
    );
  }
}

/**
 * Creates a folder completely or not at all: fills a temporary folder next to it, and renames that at
 * the end.
 *
 * @param fill writes into the temporary folder
 */
export async function writeAtomically<Result>(
  named: string,
  fill: (staged: string) => Promise<Result>,
): Promise<Result> {
  const folder = existsSync(named) ? realpathSync(named) : named;
  mkdirSync(dirname(folder), { recursive: true });
  const temporary = mkdtempSync(join(dirname(folder), `.${basename(folder)}-`));
  try {
    // Only its owner can read a temporary folder, but one inside it gets the usual permissions.
    const staged = join(temporary, 'handout');
    mkdirSync(staged);
    const result = await fill(staged);
    rmSync(folder, { recursive: true, force: true });
    renameSync(staged, folder);
    return result;
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}

export function writeFiles(folder: string, files: ReadonlyMap<string, string | Buffer>): void {
  for (const [path, content] of files) {
    mkdirSync(join(folder, dirname(path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}
