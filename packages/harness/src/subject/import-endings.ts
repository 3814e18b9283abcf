// Editors write `./log` or `./log.js` for the file `log.ts`, and TypeScript itself suggests the second.

import { join } from 'node:path';

/** The TypeScript file that an imported path stands for. */
export const withTsEnding = (path: string): string => path.replace(/(\.[jt]s)?$/, '.ts');

/** The files that an imported path may name. The first one that exists counts. */
export function filesNamedBy(path: string): readonly string[] {
  return path.endsWith('.ts') ? [path] : [path, withTsEnding(path), join(path, 'index.ts')];
}
