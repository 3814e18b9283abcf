import { existsSync, readdirSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import { traceLines } from '@netsplit/simulator/file';
import { type Desk, failuresOf } from '../workspace/desk.ts';

/** The newest trace of a test that still fails, or else of any test. */
export function latestFailure(lab: Lab, desk: Desk): string | undefined {
  const folder = failuresOf(lab);
  if (!existsSync(folder)) return undefined;
  const files = readdirSync(folder)
    .filter((name) => name.startsWith(`${lab.name}-`) && name.endsWith('.ndjson'))
    .filter((name) => !isOfLongerName(lab, folder, name))
    .map((name) => join(folder, name))
    .toSorted((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs);
  const mended = mendedFailures(lab, desk);
  return files.find((file) => !mended.has(file)) ?? files[0];
}

/** The traces of a lab `raft-kv` also begin with `raft-`. */
function isOfLongerName(lab: Lab, folder: string, name: string): boolean {
  if (!name.includes('-', lab.name.length + 1)) return false;
  const [header = ''] = traceLines(join(folder, name));
  return header.includes(`"lab":"${lab.name}-`);
}

/** The traces whose tests have passed since they were recorded. */
export function mendedFailures(lab: Lab, desk: Desk): ReadonlySet<string> {
  const results = desk.progressOf(lab).read().labs[lab.name]?.tests ?? {};
  const mended = new Set<string>();
  for (const [test, { status, at, seeds = {} }] of Object.entries(results)) {
    const file = failureFile(lab, test);
    // The same code may have failed with another seed.
    if (Object.values(seeds).some((seed) => seed.status === 'failed')) continue;
    if (status === 'passed' && existsSync(file) && Date.parse(at) > statSync(file).mtimeMs)
      mended.add(file);
  }
  return mended;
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
