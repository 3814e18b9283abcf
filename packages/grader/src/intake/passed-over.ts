import { posix } from 'node:path';
import { languageOf } from '@netsplit/languages/language';
import type { Found, FoundFile } from './entry.ts';
import { importedNames, nameKey } from './imported-names.ts';
import { mayBeWork, numberedName } from './kinds.ts';
import { prefixOf, programsIn, type SolutionFolder } from './layout.ts';
import { shownName } from './refusal.ts';

/** Hostile text is only scanned here, never parsed. */
const EXPORTED = /^export (?:default )?(?:class|function) ([\w$]{1,100})/gm;

const MOST_SCANNED = 200;
const SCANNED_BYTES = 64 * 1024;

/** The numbered copies of a program's main file, such as `node (1).py`, that have other code. */
export function copiesOfMain(own: readonly FoundFile[]): string[] {
  return own.flatMap(({ path, content }) => {
    const { name, number } = numberedName(posix.basename(path));
    if (number === 0 || languageOf([name]) === undefined) return [];
    const main = own.find((file) => file.path === posix.join(posix.dirname(path), name));
    return main === undefined || main.content.equals(content) ? [] : [path];
  });
}

/**
 * The files beside a solution in TypeScript that may hold the student's work instead: a later copy of its `index.ts`,
 * an unused file with other code for one of its classes or functions, or the main file of a program for this lab.
 */
export function passedOverIn(found: Found, solution: SolutionFolder, lab: string): string[] {
  const copies = found.files.filter(({ path }) => {
    const { name, number } = numberedName(posix.basename(path));
    const isBeside = path === prefixOf(solution) + posix.basename(path);
    return isBeside && number > 0 && name.toLowerCase() === 'index.ts';
  });
  const files = [...copies, ...rivalsIn(found, solution), ...programsIn(found, lab)];
  return [...new Set(files.map(({ path }) => path))];
}

/** The archives in a lab's folder, and in the folders above it. Those of other labs and of packages lie elsewhere. */
export function archivesNear(
  { archives }: Found,
  { folder }: SolutionFolder,
): readonly FoundFile[] {
  const own = posix.basename(folder) === 'src' ? posix.dirname(folder) : folder;
  return archives.filter(({ path }) => {
    const around = path.slice(0, path.lastIndexOf('/') + 1);
    return `${own}/`.startsWith(around) || path.startsWith(`${own}/`);
  });
}

/**
 * The loose files beside a graded archive that may hold the student's work instead: a main file, or other code for one of its
 * files, classes or functions. Only its folder and `src/` there count, because a copy of the course has many such names.
 */
export function looseRivals(
  { files, programFiles }: Found,
  archive: string,
  graded: readonly { readonly path: string; readonly text: string }[],
): string[] {
  const folder = posix.dirname(archive);
  const packed = graded.map(({ path, text }) => ({ path, content: Buffer.from(text) }));
  const names = new Set(['index.ts', ...packed.map(({ path }) => nameKey(path))]);
  const exported = new Set(packed.flatMap(exportsOf));
  const texts = new Set(packed.map(textOf));
  return [...files, ...programFiles]
    .filter(({ path }) => [folder, posix.join(folder, 'src')].includes(posix.dirname(path)))
    .filter((file) => mayBeWork(file.path) && !texts.has(textOf(file)))
    .slice(0, MOST_SCANNED)
    .filter((file) => {
      const { name } = numberedName(nameKey(file.path));
      if (names.has(name) || languageOf([name]) !== undefined) return true;
      return exportsOf(file).some((one) => exported.has(one));
    })
    .map(({ path }) => path);
}

function rivalsIn({ files }: Found, solution: SolutionFolder): readonly FoundFile[] {
  const prefix = prefixOf(solution);
  const own = files.filter(({ path }) => path.startsWith(prefix));
  const imported = new Set(own.flatMap(({ content }) => importedNames(content)));
  const isMain = (path: string): boolean => path.slice(prefix.length).toLowerCase() === 'index.ts';
  const isImported = (path: string): boolean =>
    imported.has(nameKey(path)) || imported.has(nameKey(path.replace(/\/index\.ts$/i, '')));
  const used = new Set(own.filter(({ path }) => isMain(path) || isImported(path)));
  const exported = new Set([...used].flatMap(exportsOf));
  const texts = new Set([...used].map(textOf));
  return placesOfWork(files, solution)
    .filter((file) => !used.has(file) && mayBeWork(file.path))
    .slice(0, MOST_SCANNED)
    .filter((file) => exportsOf(file).some((name) => exported.has(name)))
    .filter((file) => !texts.has(textOf(file)));
}

/** Other labs, and a lab's own solutions and given code, have classes of the same names. */
function placesOfWork(
  files: readonly FoundFile[],
  { folder, layout }: SolutionFolder,
): readonly FoundFile[] {
  if (layout === 'src') return files;
  const labFolder = posix.dirname(folder);
  const hasGivenCode = files.some(({ path }) => path === `${labFolder}/contract.ts`);
  const around = labFolder.slice(0, labFolder.lastIndexOf('/') + 1);
  return files.filter(({ path }) => {
    if (!path.startsWith(around)) return false;
    const folders = posix.dirname(path.slice(around.length)).split('/');
    const srcLike = folders.findLast((name) => /src/i.test(name));
    // A copy of the lab's folder begins with its name: `raft (2)`.
    if (path.startsWith(labFolder)) return !hasGivenCode || srcLike !== undefined;
    return layout === 'lab' && srcLike !== undefined && srcLike !== 'src';
  });
}

const textOf = ({ content }: FoundFile): string => content.toString().replaceAll('\r\n', '\n');

function exportsOf({ content }: FoundFile): readonly string[] {
  return Array.from(
    content.toString('utf8', 0, SCANNED_BYTES).matchAll(EXPORTED),
    ([, name = '']) => name,
  );
}

/** Says that a hand-in has these files beside the graded solution; undefined if there are none. */
export function passedOverWarning(paths: readonly string[] = []): string | undefined {
  if (paths.length === 0) return undefined;
  return `the solution may be in ${paths.map(shownName).join(' or ')}, which is not graded`;
}
