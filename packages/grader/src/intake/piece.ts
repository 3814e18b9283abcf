import { createReadStream } from 'node:fs';
import { lstat, readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';

/** A received file or folder, on the disk or in an archive. Its name comes from outside, and may be hostile. */
export interface Piece {
  readonly name: string;
  /** The instructor's path to it: for an entry of an archive, the archive's path followed by the entry's. */
  readonly path: string;
  readonly kind: 'file' | 'folder' | 'link' | 'device';
  readonly bytes: number;
  /** Entries of a folder, sorted by name; empty for a file. */
  children(): Promise<readonly Piece[]>;
  read(): Promise<Buffer>;
  /** Reads a file of any size, part by part. */
  chunks?(): AsyncIterable<Buffer> | Iterable<Buffer>;
}

/** A file or folder on this machine's disk. Follows no links. */
export async function pieceOnDisk(path: string): Promise<Piece> {
  const about = await lstat(path);
  const kind = about.isSymbolicLink()
    ? 'link'
    : about.isDirectory()
      ? 'folder'
      : about.isFile()
        ? 'file'
        : 'device';
  return {
    name: basename(path),
    path,
    kind,
    bytes: kind === 'file' ? about.size : 0,
    children: async () => {
      if (kind !== 'folder') return [];
      const names = (await readdir(path)).sort();
      return Promise.all(names.map((name) => pieceOnDisk(join(path, name))));
    },
    read: () => readFile(path),
    chunks: () => createReadStream(path),
  };
}

/** The same file or folder under the name that its student gave it. */
export function renamed(piece: Piece, name: string): Piece {
  return { ...piece, name, children: () => piece.children(), read: () => piece.read() };
}
