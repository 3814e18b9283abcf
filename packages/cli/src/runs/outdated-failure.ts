// The trace of a failure stays when the code changes, so it may show a mistake that is mended.

import { existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { CourseFileError, type Lab, labHolding } from '@netsplit/course';
import { readTrace } from '@netsplit/simulator';
import { traceLines } from '@netsplit/simulator/file';
import type { Context } from '../command.ts';
import { failureFile, mendedFailures } from './latest-failure.ts';

type Place = Pick<Context, 'desk' | 'terminal'>;

/** Says nothing about a file that is no failure of this lab. */
export async function sayIfOutdated(
  lab: Lab,
  file: string,
  { desk, terminal }: Place,
): Promise<void> {
  const test = lab.manifest.tests.find(({ id }) => failureFile(lab, id) === file);
  if (test === undefined) return;
  if (mendedFailures(lab, desk).has(file))
    terminal.aside(`${test.id} has passed since this failure was recorded.`);
  if (await isOfOtherCode(lab, file))
    terminal.aside(
      `Your code has changed since this failure was recorded. To run it as it is now: npx netsplit test ${desk.wordFor(lab)} ${test.id}`,
    );
}

/** The same for a path, as a report prints it. */
export async function sayIfPathIsOutdated(path: string, place: Place): Promise<void> {
  const file = resolve(place.desk.cwd, path);
  if (basename(dirname(file)) !== 'failures' || !existsSync(file)) return;
  for (const lab of possibleLabsOf(file, place)) await sayIfOutdated(lab, file, place);
}

function possibleLabsOf(file: string, { desk }: Place): readonly Lab[] {
  try {
    const alone = labHolding(dirname(file));
    return alone === undefined ? desk.labs : [alone];
  } catch (error) {
    // A trace opens without its lab.
    if (error instanceof CourseFileError) return [];
    throw error;
  }
}

/** False for a recording of the reference, or of a program in another language. */
async function isOfOtherCode(lab: Lab, file: string): Promise<boolean> {
  const [firstLine = ''] = traceLines(file);
  const header = readTrace(`${firstLine}\n`).trace?.header;
  if (header?.subject !== 'src') return false;
  const { codeHashOf, SubjectError } = await import('@netsplit/harness');
  try {
    return (await codeHashOf(lab.dir, 'src')) !== header.codeHash;
  } catch (error) {
    // The recorded code did load.
    if (error instanceof SubjectError) return true;
    throw error;
  }
}
