import { execFileSync } from 'node:child_process';
import { basename, dirname, join } from 'node:path';

/** A shared library, and its place in the jail. */
export interface Library {
  readonly file: string;
  readonly inJail: string;
}

const SYSTEM = /^(\/usr)?\/lib(64)?\//;

let ofNode: readonly Library[] | undefined;

/** The shared libraries that this Node.js needs. */
export function librariesOfNode(): readonly Library[] {
  return (ofNode ??= librariesIn(execFileSync('ldd', [process.execPath], { encoding: 'utf8' })));
}

/**
 * Reads the output of `ldd`. A Node.js from conda finds its libraries relative to its own file, which has another path in the jail.
 * Such libraries go beside the C library, where the loader looks by default.
 */
export function librariesIn(listing: string): readonly Library[] {
  const files = listing.split('\n').flatMap((line) => /(\/.*) \(0x/.exec(line)?.[1] ?? []);
  const libc = files.find((file) => SYSTEM.test(file) && basename(file).startsWith('libc.so'));
  return files.map((file) => ({
    file,
    inJail: libc === undefined || SYSTEM.test(file) ? file : join(dirname(libc), basename(file)),
  }));
}
