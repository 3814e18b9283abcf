import { readdirSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { Lab } from '@netsplit/course';
import { linkedFiles, linkedPaths } from './page-links.ts';
import { isPicture } from './pictures.ts';

/**
 * The files of a lab that students may miss, by their paths in the handout: those that the lab's page links to or shows, and
 * symbolic links in the starter.
 */
export function leftOutOf(lab: Lab, handout: ReadonlyMap<string, unknown>): string[] {
  const links = readdirSync(join(lab.dir, 'starter'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isSymbolicLink() && !entry.name.startsWith('.'))
    .map((entry) => relative(lab.dir, join(entry.parentPath, entry.name)).split(sep).join('/'));
  return [...new Set([...linkedFiles(lab), ...linkedPaths(lab).filter(isPicture), ...links])]
    .map((path) => posix.join('labs', lab.name, path))
    .filter((path) => !handout.has(path))
    .toSorted();
}
