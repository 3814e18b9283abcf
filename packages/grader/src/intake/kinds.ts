import { isMoodleName } from './platforms/moodle.ts';

/** Extensions of archives. */
export const ARCHIVE = /\.(zip|tar|tgz|tar\.gz)$/i;

/** Extensions of archives that cannot be read. */
export const OTHER_ARCHIVE = /\.(rar|7z|bz2|xz)$/i;

/** Unsupported archives, and other files that students hand in by mistake, by their first bytes: names may be wrong. */
const OTHERS: readonly (readonly [begins: string, what: string])[] = [
  ['Rar!', 'a RAR archive'],
  ['7z\u00bc\u00af\u0027\u001c', 'a 7z archive'],
  ['BZh', 'an archive packed with bzip2'],
  ['\u00fd7zXZ', 'an archive packed with xz'],
  ['%PDF', 'a PDF'],
  ['\u00d0\u00cf\u0011\u00e0', 'an old Word or Excel file'],
];

/** The format of a file, whatever its name. */
export type FileKind =
  | { readonly is: 'zip' | 'tar' | 'gzip' }
  | { readonly is: 'other'; readonly what: string | undefined };

export function kindOf(content: Buffer): FileKind {
  if (content[0] === 0x50 && content[1] === 0x4b) return { is: 'zip' };
  if (content[0] === 0x1f && content[1] === 0x8b) return { is: 'gzip' };
  if (isTar(content)) return { is: 'tar' };
  const begin = content.subarray(0, 8).toString('latin1');
  return { is: 'other', what: OTHERS.find(([begins]) => begin.startsWith(begins))?.[1] };
}

/** Every tar since 1988 has `ustar` at 257; an empty one has zeros only. */
function isTar(archive: Buffer): boolean {
  if (archive.subarray(257, 262).toString('latin1') === 'ustar') return true;
  return archive.length > 0 && archive.length % 512 === 0 && archive.every((byte) => byte === 0);
}

/** Files and folders that operating systems and tools create, and no student hands in. */
export function isSystemFile(name: string): boolean {
  // Moodle needs two names, so a student who has one may be `. Sukarno`. The `._` files are those of macOS.
  if (isMoodleName(name)) return name.startsWith('._');
  return name.startsWith('.') || /^(__MACOSX|Thumbs\.db|desktop\.ini)$/i.test(name);
}

/** The number that browsers and platforms add to files of one name: `raft (1).tar.gz` is later than `raft.tar.gz`. */
export function numberedName(name: string): { readonly name: string; readonly number: number } {
  const [, plain, number, end = ''] =
    /^(.+?)(?: ?\((\d{1,3})\))((?:\.(?:zip|tar|tgz|tar\.gz|ts|py|go|rs))?)$/i.exec(name) ?? [];
  return plain === undefined ? { name, number: 0 } : { name: plain + end, number: Number(number) };
}

/** Whether a TypeScript file may be a part of a solution: it is no starter, test, declaration or configuration. */
export function mayBeWork(path: string): boolean {
  return !/(^|\/)starter\/|\.(d|test|spec|config)\.ts$/.test(path);
}
