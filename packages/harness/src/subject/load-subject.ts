import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Picture } from '@netsplit/simulator';
import type { Contract } from '../contract/contract.ts';
import type { CheckCache } from './files.ts';
import type { Subject } from './subject.ts';
import {
  loadSubject as loadCode,
  type LoadedSubject,
  SubjectError,
  type SubjectSource,
} from './index.ts';
import { importLabFile } from './lab-file.ts';
import type { Mistranslation } from './node-life.ts';
import { subjectFor } from './subject-for.ts';

/** A subject with its loaded code. */
export interface SubjectOfLab extends Subject {
  readonly code: LoadedSubject;
}

/**
 * Loads the code under test of a lab: a student's, the reference, the starter, or a mutant.
 *
 * @param options.labDir the lab's folder, which has its `contract.ts`
 * @param options.contract the lab's contract, if it is known: a submission's folder has a copy that cannot be run
 * @param options.edited texts that replace those on the disk, by absolute path
 * @param options.checks an empty Map at first; loads that share it parse only the files that differ
 * @throws {SubjectError} that names every problem of the code with its line and what to do
 * @example
 * const subject = await loadSubject({ labDir: 'labs/first-contact', source: 'src' });
 */
export async function loadSubject(options: {
  readonly labDir: string;
  readonly source: SubjectSource;
  readonly contract?: Contract;
  readonly edited?: ReadonlyMap<string, string>;
  readonly checks?: CheckCache;
}): Promise<SubjectOfLab> {
  const labDir = resolve(options.labDir);
  const contract = options.contract ?? (await contractOf(labDir));
  const code = await loadCode({
    labDir,
    source: options.source,
    contract,
    checks: options.checks,
    ...(options.edited && { edited: options.edited }),
  });
  // A submission's folder does not have the lab's picture.
  const picture = options.contract === undefined ? await pictureOf(labDir) : undefined;
  return { ...subjectFor(code), picture, code };
}

/** Imports the picture from a lab's `picture.ts`; undefined for a lab without one. */
export async function pictureOf(labDir: string): Promise<Picture | undefined> {
  const file = join(labDir, 'picture.ts');
  if (!existsSync(file)) return undefined;
  const { picture } = await importLabFile<{ picture: Picture }>(file);
  return picture;
}

/** Imports the check of a lab's `mistranslation.ts`, if it has one. */
export async function mistranslationOf(labDir: string): Promise<Mistranslation | undefined> {
  const file = join(labDir, 'mistranslation.ts');
  if (!existsSync(file)) return undefined;
  return (await importLabFile<{ mistranslation: Mistranslation }>(file)).mistranslation;
}

/** Imports the contract from a lab's `contract.ts`. @throws {SubjectError} */
export async function contractOf(labDir: string): Promise<Contract> {
  const file = join(labDir, 'contract.ts');
  if (!existsSync(file)) {
    throw new SubjectError([{ file, what: 'is missing: the folder is no lab, or incomplete' }]);
  }
  const { contract } = await importLabFile<{ contract: Contract }>(file);
  if (contract === undefined) {
    throw new SubjectError([{ file, what: 'does not export `contract`' }]);
  }
  return contract;
}
