import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The files of a lab that a verdict depends on. */
const DECISIVE = ['contract.ts', 'given.ts', 'given', 'tests'];

/**
 * SHA-256 of a lab's tests, contract and given files, and of the instructor's hidden tests. It is the same on every machine
 * with the same course: files such as `.DS_Store` do not count.
 */
export function labHash(labDir: string, hidden = ''): string {
  return hashOf(labDir, hidden, (name) => !name.startsWith('.'));
}

/** Whether a hash is this lab's {@link labHash}, or that of an earlier version of Netsplit, which counted all files. */
export function isHashOfLab(hash: string, labDir: string, hidden = ''): boolean {
  return hash === labHash(labDir, hidden) || hash === hashOf(labDir, hidden, () => true);
}

/** The {@link labHash} of this lab in a handout, which lacks the authors' files for vitest. */
export function handedOutLabHash(labDir: string): string {
  return hashOf(labDir, '', (name) => !name.endsWith('.test.ts') && !name.startsWith('.'));
}

function hashOf(labDir: string, hidden: string, isIncluded: (name: string) => boolean): string {
  const hash = createHash('sha256');
  const waiting = DECISIVE.filter((name) => existsSync(join(labDir, name)));
  for (const path of waiting) {
    const file = join(labDir, path);
    if (statSync(file).isDirectory()) {
      waiting.push(
        ...readdirSync(file)
          .filter(isIncluded)
          .sort()
          .map((name) => `${path}/${name}`),
      );
    } else {
      // A checkout on Windows may have other line endings.
      const text = readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
      hash.update(JSON.stringify([path, text]));
    }
  }
  return hash.update(JSON.stringify(hidden)).digest('hex');
}
