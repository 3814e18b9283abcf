// Students often hand in only the files that they wrote, and a learning platform drops folders.

import { basename } from 'node:path';
import { type Language, LANGUAGES } from '../language.ts';
import { starterFiles } from './starter.ts';

interface SourceFile {
  readonly path: string;
  readonly text: string;
}

/** A program's files, with those of the starter that it lacks. */
export async function completed(
  language: Language,
  labDir: string,
  files: readonly SourceFile[],
): Promise<readonly SourceFile[]> {
  const { library, contract } = LANGUAGES[language];
  const has = (path: string): boolean => files.some((file) => file.path === path);
  // Python and Rust ignore a file that nothing imports. Go compiles all, so a whole program must get none.
  const isWhole =
    language === 'go'
      ? has('go.mod') &&
        (has(library) || !files.some(({ text }) => text.includes('"lab/netsplit"')))
      : has(library) && has(contract);
  if (isWhole) return files;
  const own = files.map((file) =>
    file.path === basename(library) && !has(library) ? { ...file, path: library } : file,
  );
  // An instructor's own lab may have types that no starter can express. A program with its own library needs none.
  const starter = await starterFiles(language, labDir).catch(() => ({}));
  const lacking = Object.entries<string>(starter)
    .filter(([path]) => !own.some((file) => file.path === path))
    .map(([path, text]) => ({ path, text }));
  return [...own, ...lacking];
}
