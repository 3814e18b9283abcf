import { openPromise } from 'yauzl';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename } from 'node:path';
import type { EntryInfo } from './entry.ts';
import { kindOf } from './kinds.ts';
import { INTAKE_LIMITS } from './limits.ts';
import type { Piece } from './piece.ts';
import { IntakeRefused, shownName } from './refusal.ts';
import { readTarEntries } from './tar-entries.ts';
import { entryInfo, nameOf } from './zip.ts';

/** An opened archive of a class, to be read like a folder. */
export interface Download {
  readonly piece: Piece;
  close(): void;
}

/** Most entries of a class's zip, whose list is kept in memory. */
const MOST_ENTRIES = 500_000;
/** Largest tar of a class. A tar has no list of its entries, so all of it is kept in memory. */
const MOST_TAR_BYTES = 256 * 1024 * 1024;

/**
 * Opens a platform's archive of a class. Files of a zip are read on demand.
 *
 * @throws {IntakeRefused} if the file is no archive, or damaged
 */
export async function openDownload(path: string): Promise<Download> {
  const file = await open(path);
  const begin = Buffer.alloc(512);
  const { bytesRead } = await file.read(begin, 0, begin.length, 0);
  await file.close();
  const kind = kindOf(begin.subarray(0, bytesRead));
  if (kind.is === 'zip') return openZip(path);
  if (kind.is === 'other') {
    const what = kind.what ?? 'neither a zip nor a tar archive';
    throw new IntakeRefused('not-an-archive', `${shownName(basename(path))} is ${what}.`);
  }
  return openTar(path);
}

async function openZip(path: string): Promise<Download> {
  try {
    const zip = await openPromise(path, {
      autoClose: false,
      decodeStrings: false,
      validateEntrySizes: true,
    });
    const root = new ArchiveFolder(path, basename(path));
    let entries = 0;
    for await (const entry of zip.eachEntry()) {
      entries += 1;
      if (entries > MOST_ENTRIES)
        throw new IntakeRefused(
          'too-many',
          `The archive holds more than ${MOST_ENTRIES} files. Unpack it, and grade the folder.`,
        );
      root.add({ ...entryInfo(entry), name: nameOf(entry) }, async function* () {
        try {
          yield* await zip.openReadStreamPromise(entry);
        } catch {
          throw damagedArchive(path);
        }
      });
    }
    return { piece: root, close: () => zip.close() };
  } catch (error) {
    if (error instanceof IntakeRefused) throw error;
    throw damagedArchive(path);
  }
}

async function openTar(path: string): Promise<Download> {
  const root = new ArchiveFolder(path, basename(path));
  const expectRoomFor = (bytes: number): void => {
    if (bytes <= MOST_TAR_BYTES) return;
    throw new IntakeRefused(
      'too-large',
      `${shownName(basename(path))} has more than ${MOST_TAR_BYTES / 1024 / 1024} MiB: unpack it and give the folder instead.`,
    );
  };
  let keptBytes = 0;
  const take = (entry: EntryInfo): Buffer[] => {
    expectRoomFor((keptBytes += entry.bytes));
    const chunks: Buffer[] = [];
    root.add(entry, () => chunks);
    return chunks;
  };
  try {
    await readTarEntries(createReadStream(path), { take, unpacked: expectRoomFor });
  } catch (error) {
    throw error instanceof IntakeRefused ? error : damagedArchive(path);
  }
  return { piece: root, close: () => {} };
}

function damagedArchive(path: string): IntakeRefused {
  return new IntakeRefused(
    'damaged',
    `${shownName(basename(path))} is damaged: download it again.`,
  );
}

/** A folder in an archive, made from the paths of its entries. Nothing is written to a disk, so no path is dangerous. */
class ArchiveFolder implements Piece {
  readonly kind = 'folder';
  readonly bytes = 0;
  readonly path: string;
  readonly name: string;
  readonly #children = new Map<string, Piece>();

  constructor(path: string, name: string) {
    this.path = path;
    this.name = name;
  }

  children(): Promise<readonly Piece[]> {
    const all = [...this.#children.values()];
    return Promise.resolve(all.toSorted((one, other) => (one.name < other.name ? -1 : 1)));
  }

  read(): Promise<Buffer> {
    return Promise.resolve(Buffer.alloc(0));
  }

  add({ name, kind, bytes }: EntryInfo, chunks: NonNullable<Piece['chunks']>): void {
    const parts = name.split(/[/\\]/).filter((part) => !['', '.', '..'].includes(part));
    const last = parts.pop();
    if (last === undefined) return;
    const parent = parts.reduce<ArchiveFolder>((at, part) => at.#folder(part), this);
    if (kind === 'folder') parent.#folder(last);
    else {
      const path = `${parent.path}/${last}`;
      const read = async (): Promise<Buffer> => {
        if (bytes > INTAKE_LIMITS.archiveBytes) {
          throw new IntakeRefused('too-large', `${shownName(last)} is too large to be a solution.`);
        }
        const content: Buffer[] = [];
        for await (const chunk of chunks()) content.push(chunk);
        return Buffer.concat(content);
      };
      parent.#children.set(last, {
        name: last,
        path,
        kind,
        bytes,
        children: () => Promise.resolve([]),
        read,
        chunks,
      });
    }
  }

  #folder(name: string): ArchiveFolder {
    const known = this.#children.get(name);
    if (known instanceof ArchiveFolder) return known;
    const made = new ArchiveFolder(`${this.path}/${name}`, name);
    this.#children.set(name, made);
    return made;
  }
}
