import { posix } from 'node:path';
import { languageOf } from '@netsplit/languages/language';
import type { Found } from './entry.ts';
import { importedNames, nameKey } from './imported-names.ts';
import { mayBeWork, numberedName } from './kinds.ts';

/** `index (1).ts` of a browser, or `index-1-1.ts` of a platform. */
const NUMBERED = /^index(?: ?\(\d{1,3}\)|-\d{1,2}){1,4}\.ts$/;

/** Gives a numbered main file of a program, such as `node (1).py`, its name back, if nothing else can be the solution. */
export function withPlainMain(found: Found): Found {
  const { files, programFiles, archives, others } = found;
  const plain = (path: string): string =>
    posix.join(posix.dirname(path), numberedName(posix.basename(path)).name);
  const [only, other] = programFiles.filter(
    ({ path }) => languageOf([posix.basename(plain(path))]) !== undefined,
  );
  if (only === undefined || other !== undefined || files.length + archives.length > 0) return found;
  const path = plain(only.path);
  return {
    ...found,
    programFiles: programFiles.map((file) => (file === only ? { ...file, path } : file)),
    others: others.map((one) => (one === only.path ? path : one)),
  };
}

/** Gives a numbered `index.ts` its name back, if nothing else in the hand-in can be the solution. */
export function withPlainIndex(found: Found): Found {
  const { files, programFiles, archives } = found;
  const [only, other] = files.filter(({ path }) => NUMBERED.test(nameKey(path)));
  const hasIndex = files.some(({ path }) => nameKey(path) === 'index.ts');
  if (only === undefined || other !== undefined || hasIndex) return found;
  if (programFiles.length + archives.length > 0) return found;
  const prefix = only.path.slice(0, only.path.lastIndexOf('/') + 1);
  const isPartOfMore = files.some(
    ({ path, content }) =>
      (!path.startsWith(prefix) && mayBeWork(path)) ||
      importedNames(content).includes(nameKey(only.path)),
  );
  if (isPartOfMore) return found;
  const path = `${prefix}index.ts`;
  return { ...found, files: files.map((file) => (file === only ? { ...file, path } : file)) };
}
