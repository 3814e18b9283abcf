import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { checkFile, NO_JSON, type CheckedFile, type SourceFile } from './check.ts';
import { filesNamedBy } from './import-endings.ts';
import { spellingOnDisk } from './letter-case.ts';
import { type Problem, SubjectError } from './problem.ts';
import type { SourceFolders } from './syntax/imports.ts';

/** The checked files of a student: `index.ts`, and all files that it imports directly or indirectly. */
export interface SubjectFiles extends SourceFolders {
  /** By absolute path, sorted by name. */
  readonly files: ReadonlyMap<string, SourceFile>;
  readonly codeHash: string;
  readonly warnings: readonly string[];
}

/** The last check of each file, by path, so that only changed files are checked again. */
export type CheckCache = Map<string, { readonly text: string; readonly checked: CheckedFile }>;

/**
 * Reads and checks `index.ts`, and all files that it imports directly or indirectly.
 *
 * @param edited texts that replace those on the disk, by absolute path: the changes of a mutant
 * @throws {SubjectError} with every problem of every file
 */
export async function collectFiles(
  folders: SourceFolders,
  edited: ReadonlyMap<string, string> = new Map(),
  cache: CheckCache = new Map(),
): Promise<SubjectFiles> {
  const files = new Map<string, SourceFile>();
  const problems: Problem[] = [];
  const warnings: string[] = [];
  const index = join(folders.sourceDir, 'index.ts');
  const waiting: { readonly file: string; readonly at: Problem }[] = [
    { file: index, at: missingIndex(folders, index) },
  ];
  const find = (imported: string): Pick<SourceFile, 'path' | 'text'> | undefined => {
    for (const named of filesNamedBy(imported)) {
      const path = edited.has(named) ? named : spellingOnDisk(folders.sourceDir, named);
      const text = files.get(path)?.text ?? edited.get(path) ?? readText(path);
      if (text !== undefined) return { path, text };
    }
    return undefined;
  };
  for (const { file: imported, at } of waiting) {
    const found = find(imported);
    if (found === undefined) problems.push(at);
    if (found === undefined || files.has(found.path)) continue;
    const { path, text } = found;
    const file = { path, name: shownName(folders.labDir, path), text };
    files.set(path, file);
    if (UTF_16.test(text)) {
      problems.push({ file: file.name, what: 'is saved as UTF-16', cure: 'save it as UTF-8' });
      continue;
    }
    if (path.endsWith('.json')) {
      // A list also reads as TypeScript, and has always loaded here.
      if (!text.trimStart().startsWith('[')) {
        problems.push(at);
        continue;
      }
      warnings.push(`${at.file} ${NO_JSON.join(': ')}`);
    }
    const last = cache.get(path);
    const checked = last?.text === text ? last.checked : await checkFile(file, folders);
    // The next mutant needs the solution's own file again.
    if (!edited.has(path)) cache.set(path, { text, checked });
    problems.push(...checked.problems);
    const { constants = [] } = checked;
    if (constants.length > 0) files.set(path, { ...file, constants });
    if (checked.warning !== undefined) warnings.push(checked.warning);
    waiting.push(...checked.imports);
  }
  if (problems.length > 0) throw new SubjectError(problems);
  const sorted = [...files.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
  return {
    ...folders,
    files: new Map(sorted.map((file) => [file.path, file])),
    codeHash: hashOf(sorted, readText(join(folders.labDir, 'given.ts'))),
    warnings,
  };
}

/** The byte-order mark of UTF-16, read as UTF-8. */
const UTF_16 = /^\uFFFD{2}/;

/** The last code is for a name with a zero byte. */
const NO_SUCH_FILE = new Set([
  'ENOENT',
  'EISDIR',
  'ENOTDIR',
  'ENAMETOOLONG',
  'ERR_INVALID_ARG_VALUE',
]);

/** Synchronous, because a small file takes several times as long through the thread pool. */
function readText(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (NO_SUCH_FILE.has(code ?? '')) return undefined;
    throw error;
  }
}

function missingIndex({ labDir, sourceDir }: SourceFolders, index: string): Problem {
  const file = shownName(labDir, existsSync(sourceDir) ? index : sourceDir);
  if (basename(sourceDir) === 'solution' && !existsSync(sourceDir)) {
    return {
      file,
      what: 'is not in a handout',
      cure: 'run your own code, without --solution. Only the scenarios have recorded runs of the reference',
    };
  }
  return {
    file,
    what: 'is missing',
    cure: 'start from the starter: copy starter/ to src/, or run `netsplit reset`',
  };
}

/** `src/index.ts`, with slashes on every system. */
export function shownName(labDir: string, path: string): string {
  return relative(resolve(labDir), path).split(sep).join('/');
}

/** The hash of the files and the lab's `given.ts`. It identifies the code in results and traces. */
function hashOf(files: readonly SourceFile[], given: string | undefined): string {
  const hash = createHash('sha256');
  for (const { name, text } of files) hash.update(JSON.stringify([name, text]));
  if (given !== undefined) hash.update(JSON.stringify(['given.ts', given]));
  return hash.digest('hex').slice(0, 16);
}
