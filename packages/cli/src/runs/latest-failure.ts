import { existsSync, readdirSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { failuresOf } from '../workspace/desk.ts';

/** The newest trace of a failing test. */
export function latestFailure(lab: Lab): string | undefined {
  const folder = failuresOf(lab);
  if (!existsSync(folder)) return undefined;
  return readdirSync(folder)
    .filter((name) => name.startsWith(`${lab.name}-`) && name.endsWith('.ndjson'))
    .map((name) => join(folder, name))
    .toSorted((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs)[0];
}

export function failureFile(lab: Lab, test: string): string {
  return join(failuresOf(lab), `${lab.name}-${test}.trace.ndjson`);
}

/** Makes a trace the newest, so that `view` and `step` open the failure that `test` printed in full. */
export function preferTrace(file: string | undefined): void {
  if (file === undefined) return;
  // The last trace may have been written in this very millisecond.
  const now = new Date(Date.now() + 1);
  try {
    utimesSync(file, now, now);
  } catch {
    // The file is gone or not ours: another failure opens then.
  }
}
