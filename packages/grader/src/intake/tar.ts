import { Readable } from 'node:stream';
import { type EntryInfo, type Found, Gatekeeper } from './entry.ts';
import { HAND_IN_LESS, type IntakeLimits } from './limits.ts';
import { IntakeRefused } from './refusal.ts';
import { readTarEntries } from './tar-entries.ts';

/** Reads the TypeScript files of a tar archive, into memory; gzipped or not. @throws {IntakeRefused} */
export async function readTar(archive: Buffer, limits: IntakeLimits): Promise<Found> {
  const gate = new Gatekeeper(limits);
  const files: { readonly path: string; readonly chunks: Buffer[] }[] = [];
  const take = (entry: EntryInfo): Buffer[] | undefined => {
    const path = gate.admit(entry);
    if (path === undefined) {
      // A skipped entry is unpacked too.
      gate.countUnpacked(entry.bytes);
      return undefined;
    }
    const chunks: Buffer[] = [];
    files.push({ path, chunks });
    return chunks;
  };
  const most = Math.min(limits.unpackedBytes, Math.max(1024 * 1024, archive.length * limits.ratio));
  const unpacked = (bytes: number): void => {
    if (bytes <= most) return;
    throw new IntakeRefused(
      'bomb',
      `The archive of ${archive.length} bytes unpacks to more than ${most}: no solution does. ${HAND_IN_LESS}`,
    );
  };
  try {
    await readTarEntries(Readable.from([archive]), { take, unpacked });
  } catch (error) {
    if (error instanceof IntakeRefused) throw error;
    throw new IntakeRefused(
      'damaged',
      'The tar archive is damaged. Pack it again, and hand in again.',
    );
  }
  return gate.found(files.map(({ path, chunks }) => ({ path, content: Buffer.concat(chunks) })));
}
