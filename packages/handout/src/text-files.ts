import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Text files by path, relative to a handout, a course or a lab, with forward slashes. */
export type Files = ReadonlyMap<string, string>;

/**
 * The files in a folder of a course or a lab, by path relative to the course or lab. Empty if the folder does not
 * exist. Hidden files and what tools leave are skipped.
 */
export function filesBelow(course: string, folder: string): Map<string, string> {
  const found = new Map<string, string>();
  for (const path of pathsBelow(course, folder)) {
    found.set(path, readFileSync(join(course, path), 'utf8'));
  }
  return found;
}

/** The backup that an editor or a merge made of a starter may still hold the solution. */
const OF_TOOLS = /^[.#]|^(node_modules|__pycache__)$|(~|\.orig|\.bak)$/;

function pathsBelow(course: string, folder: string): string[] {
  let entries;
  try {
    entries = readdirSync(join(course, folder), { withFileTypes: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return [];
    throw error;
  }
  return entries
    .filter(({ name }) => !OF_TOOLS.test(name))
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) return pathsBelow(course, path);
      // Links are skipped, because they could lead to a solution.
      return entry.isFile() ? [path] : [];
    });
}

/** The text of a file of a course or a lab. Undefined if it does not exist. */
export function textOf(course: string, path: string): string | undefined {
  try {
    return readFileSync(join(course, path), 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR' || code === 'EISDIR') return undefined;
    throw error;
  }
}
