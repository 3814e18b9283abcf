import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab, Progress } from '@netsplit/course';
import { troubleOf } from '../errors.ts';
import { lastProgram, latestResult } from './last-program.ts';
import { hasOwnCode, ownCode } from './own-code.ts';

/** Whether a lab's `src`, or the folder of its program, is no longer the code that its latest test ran on. */
export async function hasChangedSinceTested(lab: Lab, progress: Progress): Promise<boolean> {
  const latest = latestResult(lab, progress);
  const program = lastProgram(lab, progress);
  if (program !== undefined) {
    const { hashOfProgram } = await import('@netsplit/languages');
    return hashOfProgram(program.folder) !== latest?.codeHash;
  }
  if (latest?.isOfSrc !== true) return false;
  if (!hasOwnCode(lab)) return true;
  const results = Object.values(progress.labs[lab.name]?.tests ?? {});
  const firstMs = Math.min(...results.map(({ at }) => Date.parse(at)));
  // To load the code of every lab would take seconds.
  if (!isTouchedSince(ownCode(lab), firstMs)) return false;
  const { loadSubject } = await import('@netsplit/harness');
  try {
    return (await loadSubject({ labDir: lab.dir, source: 'src' })).codeHash !== latest.codeHash;
  } catch (error) {
    if (troubleOf(error).kind === 'bug') throw error;
    return true;
  }
}

function isTouchedSince(folder: string, sinceMs: number): boolean {
  return ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].some(
    (name) => (lstatSync(join(folder, name), { throwIfNoEntry: false })?.ctimeMs ?? 0) > sinceMs,
  );
}
