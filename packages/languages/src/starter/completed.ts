// Students often hand in only the files that they wrote, and a learning platform drops folders.

import { type Language, LANGUAGES } from '../language.ts';
import { starterFiles } from './starter.ts';

interface SourceFile {
  readonly path: string;
  readonly text: string;
}

/** A program's files, with those of the starter that it lacks. */
interface Completed {
  /** A program that builds as it is builds with these, too: the added files count only if it imports them. */
  readonly files: readonly SourceFile[];
  /** The lab's types for a program in Go that lacks their file. Go compiles it unasked, so it may clash with the program's own types. */
  readonly types?: SourceFile | undefined;
}

export async function completed(
  language: Language,
  labDir: string,
  given: readonly SourceFile[],
): Promise<Completed> {
  const { library, contract } = LANGUAGES[language];
  const isLoose = ({ path, text }: SourceFile): boolean =>
    path === 'netsplit.go' && /^package netsplit\b/m.test(text) && !hasModule(given, library);
  const own = given.map((file) => (isLoose(file) ? { ...file, path: library } : file));
  const needed = [library, contract, ...(language === 'go' ? ['go.mod'] : [])];
  const lacking = needed.filter((path) => !hasModule(own, path));
  if (lacking.length === 0) return { files: own };
  // An instructor's own lab may have types that no starter can express. A program with its own library needs none.
  const starter = await starterFiles(language, labDir).catch(() => ({}));
  const added = Object.entries<string>(starter)
    .filter(([path]) => lacking.includes(path))
    .map(([path, text]) => ({ path, text }));
  const types = language === 'go' ? added.find(({ path }) => path === contract) : undefined;
  return { files: [...own, ...added.filter((file) => file !== types)], types };
}

/** A folder may take the place of a file: `contract/mod.rs` for `contract.rs`, or `netsplit/lib.go` for `netsplit/netsplit.go`. */
function hasModule(files: readonly SourceFile[], path: string): boolean {
  const folder = path.replace(/[./].*/, '/');
  const isModule = path !== 'go.mod';
  return files.some((file) => file.path === path || (isModule && file.path.startsWith(folder)));
}
