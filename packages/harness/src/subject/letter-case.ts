// macOS and Windows find `log.ts` by the name `Log.ts`. Code that passes there must also load on the grader's Linux.

import { existsSync, readdirSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/** A path as those systems compare it. */
export const caseless = (path: string): string => path.normalize('NFC').toLowerCase();

/** A path within a folder, spelt as on the disk. It stays as it is if no file matches. */
export function spellingOnDisk(folder: string, path: string): string {
  if (existsSync(path)) return path;
  let found = folder;
  for (const part of relative(folder, path).split(sep)) {
    const name = namesIn(found).find((other) => caseless(other) === caseless(part));
    if (name === undefined) return path;
    found = join(found, name);
  }
  return found;
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}
