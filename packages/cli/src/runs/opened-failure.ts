// Prepares a recorded failure for `step` and `view`. Its trace stays when the code changes, so it may show a mistake that is mended.

import { existsSync } from 'node:fs';
import { basename, dirname, resolve, sep } from 'node:path';
import { CourseFileError, type Lab, labHolding } from '@netsplit/course';
import { readTrace } from '@netsplit/simulator';
import { traceLines } from '@netsplit/simulator/file';
import type { Context } from '../command.ts';
import { failureFile, mendedFailures } from './latest-failure.ts';
import { addFields } from './long-failure.ts';

type Place = Pick<Context, 'desk' | 'terminal'>;

/**
 * Says if a failure is outdated, and else adds its missing fields. Does nothing with a file that is no failure of this lab.
 *
 * @param mayRun whether the lab's tests may run
 */
export async function prepareFailure(
  lab: Lab,
  file: string,
  { desk, terminal }: Place,
  mayRun = true,
): Promise<void> {
  const test = lab.manifest.tests.find(({ id }) => failureFile(lab, id) === file);
  if (test === undefined) return;
  if (mendedFailures(lab, desk).has(file))
    terminal.aside(`${test.id} has passed since this failure was recorded.`);
  const code = await recordedCode(lab, file);
  if (code === 'present' && mayRun) await addFields(lab, file, terminal);
  if (code === 'earlier')
    terminal.aside(
      `Your code has changed since this failure was recorded. To run it as it is now: npx netsplit test ${desk.wordFor(lab)} ${test.id}`,
    );
}

/** The same for a path, as a report prints it. */
export async function prepareFailureAt(path: string, place: Place): Promise<void> {
  const file = resolve(place.desk.cwd, path);
  if (basename(dirname(file)) !== 'failures' || !existsSync(file)) return;
  for (const lab of possibleLabsOf(file, place))
    await prepareFailure(lab, file, place, isOwn(lab, place));
}

/** A lab's tests run outside of the jail. A lab that is neither in the course nor around the working folder may be a stranger's. */
function isOwn({ dir }: Lab, { desk }: Place): boolean {
  return (desk.cwd + sep).startsWith(dir + sep) || desk.labs.some((lab) => lab.dir === dir);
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

/** The version of the student's code that was recorded. Undefined for a recording of the reference, or of a program in another language. */
async function recordedCode(lab: Lab, file: string): Promise<'present' | 'earlier' | undefined> {
  const [firstLine = ''] = traceLines(file);
  const header = readTrace(`${firstLine}\n`).trace?.header;
  if (header?.subject !== 'src') return undefined;
  const { codeHashOf, SubjectError } = await import('@netsplit/harness');
  try {
    return (await codeHashOf(lab.dir, 'src')) === header.codeHash ? 'present' : 'earlier';
  } catch (error) {
    // The recorded code did load.
    if (error instanceof SubjectError) return 'earlier';
    throw error;
  }
}
