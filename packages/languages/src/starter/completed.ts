// Students often hand in only the files that they wrote, and a learning platform drops folders.

import { basename } from 'node:path';
import { type Language, LANGUAGES } from '../language.ts';
import { starterFiles } from './starter.ts';

interface SourceFile {
  readonly path: string;
  readonly text: string;
}

/**
 * A program's files, with those of the starter that it lacks. A program that builds as it is builds with these, too.
 *
 * @param options.hasOwnTypes the program declares the lab's types in a file of another name
 */
export async function completed(
  language: Language,
  labDir: string,
  files: readonly SourceFile[],
  { hasOwnTypes = false } = {},
): Promise<readonly SourceFile[]> {
  const { library, contract } = LANGUAGES[language];
  const has = (path: string): boolean => hasModule(files, path);
  // Python and Rust ignore a file that nothing imports. Go compiles all, so a whole program must get none.
  const needsLibrary = !has(library) && files.some(({ text }) => text.includes('"lab/netsplit"'));
  const isWhole =
    language === 'go' ? has('go.mod') && !needsLibrary : has(library) && has(contract);
  if (isWhole) return files;
  const own = files.map((file) =>
    file.path === basename(library) && !has(library) ? { ...file, path: library } : file,
  );
  // An instructor's own lab may have types that no starter can express. A program with its own library needs none.
  const starter = await starterFiles(language, labDir).catch(() => ({}));
  const lacking = Object.entries<string>(starter)
    .filter(([path]) => !hasModule(own, path) && !(hasOwnTypes && path === contract))
    .map(([path, text]) => ({ path, text }));
  return [...own, ...lacking];
}

/** A folder may take the place of a file: `contract/mod.rs` for `contract.rs`, or `netsplit/lib.go` for `netsplit/netsplit.go`. */
function hasModule(files: readonly SourceFile[], path: string): boolean {
  const folder = path.replace(/[./].*/, '/');
  const isModule = path !== 'go.mod';
  return files.some((file) => file.path === path || (isModule && file.path.startsWith(folder)));
}
