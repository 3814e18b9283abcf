import iconv from 'iconv-lite';
import { fromBufferPromise, type Entry } from 'yauzl';
import { type EntryInfo, type Found, type FoundFile, Gatekeeper } from './entry.ts';
import type { IntakeLimits } from './limits.ts';
import { IntakeRefused } from './refusal.ts';

const FILE_TYPE = 0o170000;
const SYMBOLIC_LINK = 0o120000;
const FOLDER = 0o040000;
const REGULAR = 0o100000;

/** Reads the TypeScript files of a zip archive, into memory. @throws {IntakeRefused} */
export async function readZip(archive: Buffer, limits: IntakeLimits): Promise<Found> {
  const gate = new Gatekeeper(limits);
  const files: FoundFile[] = [];
  try {
    // Raw names: our own checks have better messages than the library's.
    const zip = await fromBufferPromise(archive, {
      decodeStrings: false,
      validateEntrySizes: true,
    });
    for await (const entry of zip.eachEntry()) {
      // The gate checks the declared size, and the library enforces it.
      const path = gate.admit({ ...entryInfo(entry), packedBytes: entry.compressedSize });
      if (path === undefined) continue;
      const content: Buffer[] = [];
      for await (const chunk of await zip.openReadStreamPromise(entry))
        content.push(chunk as Buffer);
      files.push({ path, content: Buffer.concat(content) });
    }
  } catch (error) {
    if (error instanceof IntakeRefused) throw error;
    throw new IntakeRefused(
      'damaged',
      'The zip archive is damaged. Pack it again, and hand in again.',
    );
  }
  return gate.found(files);
}

export function entryInfo(entry: Entry): EntryInfo {
  const name = nameOf(entry);
  // The upper half is the file's mode in archives made on Unix, and 0 in others.
  const type = (entry.externalFileAttributes >>> 16) & FILE_TYPE;
  const bytes = entry.uncompressedSize;
  if (type === SYMBOLIC_LINK) return { name, kind: 'link', bytes };
  if (name.endsWith('/') || type === FOLDER) return { name, kind: 'folder', bytes };
  return { name, kind: type === 0 || type === REGULAR ? 'file' : 'device', bytes };
}

export function nameOf({ fileNameRaw }: Entry): string {
  const name = fileNameRaw.toString('utf8');
  // Windows writes names in the code page of its console.
  return name.includes('\ufffd') ? iconv.decode(fileNameRaw, 'cp850') : name;
}
