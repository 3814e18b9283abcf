import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';

const ENTRIES = ['contract.ts', 'given.ts', 'tests/index.ts'];
/** A relative import on a line that is no comment. */
const IMPORT = /^(?:(?:import|export|\}).*\bfrom|import) ['"](\.[^'"]+)['"]/gm;

/**
 * A short hash of a lab's tests, contract and given code: their entry points, and the files of the lab that these import.
 * A file that nothing imports, such as a hidden test or one that an update left behind, does not change it.
 */
export function testsHash(labDir: string): string {
  const hash = createHash('sha256');
  const paths = new Set(ENTRIES);
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const file = join(labDir, path);
    if (path.startsWith('..') || statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
      continue;
    // A checkout on Windows may have other line endings.
    const text = readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
    hash.update(JSON.stringify([path, text]));
    for (const [, imported = ''] of text.matchAll(IMPORT))
      paths.add(posix.join(path, '..', imported));
  }
  return hash.digest('hex').slice(0, 16);
}
