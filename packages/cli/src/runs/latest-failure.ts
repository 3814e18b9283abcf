import { existsSync, readdirSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { Context } from '../command.ts';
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

/** A trace stays when its test passes, so it may show a mistake that is mended. */
export function sayIfPassedSince(
  lab: Lab,
  file: string,
  { desk, terminal }: Pick<Context, 'desk' | 'terminal'>,
): void {
  const results = desk.progressOf(lab).read().labs[lab.name]?.tests ?? {};
  for (const [test, { status, at }] of Object.entries(results)) {
    if (status !== 'passed' || failureFile(lab, test) !== file) continue;
    if (Date.parse(at) > statSync(file).mtimeMs)
      terminal.aside(`${test} has passed since this failure was recorded.`);
  }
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
