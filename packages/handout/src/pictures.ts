import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { linkedFiles } from './page-links.ts';

export const isPicture = (path: string): boolean => /\.(png|jpe?g|gif|webp|svg)$/i.test(path);

/** The pictures on a lab's page, by their paths in the handout. Symbolic links are skipped, because they could lead to a solution. */
export function picturesOf(lab: Lab): (readonly [path: string, bytes: Buffer])[] {
  const dir = realpathSync(lab.dir);
  return linkedFiles(lab)
    .filter((path) => isPicture(path) && realpathSync(join(dir, path)) === join(dir, path))
    .map((path) => [`labs/${lab.name}/${path}`, readFileSync(join(dir, path))]);
}
