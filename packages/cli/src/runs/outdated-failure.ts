// The trace of a failure stays when the code changes, so it may show a mistake that is mended.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Lab, labHolding } from '@netsplit/course';
import type { Context } from '../command.ts';
import { hasOwnCode, ownCode } from '../workspace/own-code.ts';
import { failureFile } from './latest-failure.ts';

type Place = Pick<Context, 'desk' | 'terminal'>;

/** Says nothing about a file that is no failure of this lab. */
export function sayIfOutdated(lab: Lab, file: string, { desk, terminal }: Place): void {
  const test = lab.manifest.tests.find(({ id }) => failureFile(lab, id) === file);
  if (test === undefined) return;
  const recordedMs = statSync(file).mtimeMs;
  const result = desk.progressOf(lab).read().labs[lab.name]?.tests[test.id];
  if (result?.status === 'passed' && Date.parse(result.at) > recordedMs)
    return terminal.aside(`${test.id} has passed since this failure was recorded.`);
  const saved = ownFileSavedAfter(lab, recordedMs);
  if (saved !== undefined)
    terminal.aside(
      `${saved} was saved after this failure was recorded. For a run of the present code: npx netsplit test ${desk.wordFor(lab)} ${test.id}`,
    );
}

/** The same for a path, as a report prints it. */
export function sayIfPathIsOutdated(path: string, place: Place): void {
  const file = resolve(place.desk.cwd, path);
  if (basename(dirname(file)) !== 'failures' || !existsSync(file)) return;
  const alone = labHolding(dirname(file));
  for (const lab of alone === undefined ? place.desk.labs : [alone])
    sayIfOutdated(lab, file, place);
}

function ownFileSavedAfter(lab: Lab, ms: number): string | undefined {
  if (!hasOwnCode(lab)) return undefined;
  return readdirSync(ownCode(lab), { recursive: true, encoding: 'utf8' })
    .map((name) => join('src', name))
    .filter((path) => path.endsWith('.ts'))
    .find((path) => {
      const savedMs = statSync(join(lab.dir, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
      // A file from an archive or another machine may have a time in the future.
      return savedMs > ms && savedMs < Date.now() + 1;
    });
}
