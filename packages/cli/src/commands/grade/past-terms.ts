// The files of fingerprints that `grade similar --keep` writes, and `--past` reads.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Compared } from '@netsplit/grader';
import { InputError } from '../../errors.ts';

type OnNote = (note: string) => void;

/** @throws {InputError} if the file has no usable fingerprints of this lab */
export async function fingerprintsOf(
  file: string,
  lab: string,
  onNote?: OnNote,
): Promise<readonly Compared[]> {
  const { FingerprintsUnreadable, readFingerprints } = await import('@netsplit/grader');
  try {
    return readFingerprints(file, lab, onNote);
  } catch (error) {
    if (error instanceof FingerprintsUnreadable) throw new InputError(error.message);
    throw error;
  }
}

/** The fingerprints in a folder's `.jsonl` files. A file that cannot be used, such as one of another lab, gets a note. */
export async function fingerprintsIn(
  folder: string,
  lab: string,
  onNote: OnNote,
): Promise<readonly Compared[]> {
  const files = readdirSync(folder)
    .filter((name) => /\.jsonl$/i.test(name))
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile());
  const found: Compared[] = [];
  for (const file of files.toSorted()) {
    try {
      found.push(...(await fingerprintsOf(file, lab, onNote)));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      onNote(error.message);
    }
  }
  return found;
}

/**
 * A file of fingerprints may be all that is left of its term. So only the same class replaces it: one with most of its students, and no other `--term`.
 *
 * @throws {InputError}
 */
export async function expectReplaceable(
  file: string,
  lab: string,
  submissions: readonly Compared[],
  term: string | undefined,
): Promise<void> {
  if (!existsSync(file) || statSync(file).size === 0) return;
  const refuse = (why: string): never => {
    throw new InputError(
      `--keep would overwrite another file: ${why}`,
      'Give each term a file of its own, or delete that one.',
    );
  };
  const kept = await fingerprintsOf(file, lab).catch((error: unknown) => {
    if (!(error instanceof InputError)) throw error;
    return refuse(error.message);
  });
  const [{ term: keptTerm } = {}] = kept;
  if (term !== undefined && keptTerm !== undefined && keptTerm !== term)
    refuse(`${file} has the fingerprints of term ${keptTerm}.`);
  const authorOf = ({ student, group }: Compared): string => group ?? student;
  const authors = new Set(submissions.map(authorOf));
  const gone = kept.filter((one) => !authors.has(authorOf(one)));
  if (gone.length > kept.length / 2) refuse(`${file} has the fingerprints of other students.`);
}
