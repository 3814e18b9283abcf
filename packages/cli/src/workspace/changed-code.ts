import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab, Progress } from '@netsplit/course';
import { troubleOf } from '../errors.ts';
import { lastProgram, latestResult } from './last-program.ts';
import { hasOwnCode, ownCode } from './own-code.ts';

/** The ids of a lab's tests that passed on other code than its `src`, or the folder of its program, has now. */
export async function passedOnOtherCode(lab: Lab, progress: Progress): Promise<readonly string[]> {
  const results = progress.labs[lab.name]?.tests ?? {};
  const passed = lab.manifest.tests.filter(({ id }) => results[id]?.status === 'passed');
  if (passed.length === 0) return [];
  const present = await presentHash(lab, progress);
  return passed.filter(({ id }) => results[id]?.codeHash !== present).map(({ id }) => id);
}

/** Undefined for code that is gone or does not load. */
async function presentHash(lab: Lab, progress: Progress): Promise<string | undefined> {
  const latest = latestResult(lab, progress);
  const program = lastProgram(lab, progress);
  if (program !== undefined) {
    const { hashOfProgram } = await import('@netsplit/languages');
    return hashOfProgram(program.folder);
  }
  if (latest?.isOfSrc !== true) return latest?.codeHash;
  const results = Object.values(progress.labs[lab.name]?.tests ?? {});
  const firstMs = Math.min(...results.map(({ at, readAt = at }) => Date.parse(readAt)));
  return hashOfOwnCode(lab, latest.codeHash, firstMs);
}

/** The hash of a lab's `src`, which had the hash `known` at a time. Undefined for code that does not load. */
export async function hashOfOwnCode(
  lab: Lab,
  known: string,
  sinceMs: number,
): Promise<string | undefined> {
  if (!hasOwnCode(lab)) return undefined;
  // To load the code of every lab would take seconds.
  if (!isTouchedSince(ownCode(lab), sinceMs)) return known;
  const { loadSubject } = await import('@netsplit/harness');
  try {
    return (await loadSubject({ labDir: lab.dir, source: 'src' })).codeHash;
  } catch (error) {
    if (troubleOf(error).kind === 'bug') throw error;
    return undefined;
  }
}

function isTouchedSince(folder: string, sinceMs: number): boolean {
  return ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].some(
    (name) => changedMs(join(folder, name)) > sinceMs,
  );
}

/** The time of the last change of a file, or of a link and its target. */
function changedMs(path: string): number {
  const own = lstatSync(path, { throwIfNoEntry: false });
  const target = own?.isSymbolicLink() === true && existsSync(path) ? statSync(path) : undefined;
  return Math.max(own?.ctimeMs ?? 0, target?.ctimeMs ?? 0);
}
