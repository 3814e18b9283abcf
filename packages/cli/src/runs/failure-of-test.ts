import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { Context } from '../command.ts';
import { InputError, UsageError } from '../errors.ts';
import { targetIn, targetOf } from '../workspace/target.ts';
import { failureFile, latestFailure } from './latest-failure.ts';
import { prepareFailure, prepareFailureAt } from './opened-failure.ts';
import { recordIfFailed } from './unrecorded-failure.ts';

/** `B6`, `F.10` or `E2.18` */
const TEST_ID = /^[a-z][\d.]*\d$/i;

export const TEST_ARGUMENT = [
  '[test]',
  'a test: its latest failure. In the lab you are in, the test alone is enough',
] as const;

/**
 * The trace of the latest failure of `B6` or of `first-contact B6`. Undefined if the words name no test.
 *
 * @param labName the lab of a test that stands alone. Default: the current lab
 * @throws {InputError} if that test has left no trace
 */
export async function failureOfTest(
  first: string | undefined,
  second: string | undefined,
  context: Context,
  labName?: string,
): Promise<{ readonly lab: Lab; readonly file: string } | undefined> {
  const { desk } = context;
  if (first === undefined) return undefined;
  if (second === undefined && !isTestId(first, desk)) return undefined;
  if (second === undefined && labName === undefined && desk.labs.length === 0) return undefined;
  if (desk.labNamed(first) === undefined && existsSync(resolve(desk.cwd, first)))
    throw new UsageError(`Give one trace, or a lab and a test. ${first} is no lab.`);
  const { lab, test } =
    second === undefined ? targetIn(desk.lab(labName), first) : targetOf(desk, first, second);
  if (test === undefined)
    throw new UsageError(`${second ?? first} is a part. Name one of its tests.`);
  const file = failureFile(lab, test.id);
  if (!existsSync(file)) await recordIfFailed(lab, test.id, context);
  if (!existsSync(file)) {
    throw new InputError(
      `${test.id} of ${lab.name} has no recorded failure.`,
      `A test of a cluster writes its trace when it fails: npx netsplit test ${desk.wordFor(lab)} ${test.id}`,
    );
  }
  return { lab, file };
}

/**
 * The trace of the latest failure of a lab. Undefined if the word names no lab of the course.
 *
 * @throws {InputError} if the lab has no trace
 */
export function failureOfLab(word: string, { desk }: Context): string | undefined {
  const lab = desk.labNamed(word);
  const isFile = statSync(resolve(desk.cwd, word), { throwIfNoEntry: false })?.isFile() === true;
  if (lab === undefined || isFile) return undefined;
  const file = latestFailure(lab, desk);
  if (file !== undefined) return file;
  throw new InputError(
    `${lab.name} has no recorded failure.`,
    `A test of a cluster writes its trace when it fails: npx netsplit test ${desk.wordFor(lab)}`,
  );
}

/** A file or a lab of the same name goes first. */
function isTestId(word: string, desk: Context['desk']): boolean {
  if (!TEST_ID.test(word) || existsSync(resolve(desk.cwd, word))) return false;
  return desk.labNamed(word) === undefined;
}

const OF_A_NEW_RUN = ['scenario', 'solution', 'nodes', 'seed', 'bin'] as const;

/** Like {@link failureOfTest}, for a command that shows the recording. It says if that is outdated. */
export async function recordingOfTest(
  first: string | undefined,
  second: string | undefined,
  options: Partial<Record<(typeof OF_A_NEW_RUN)[number], unknown>>,
  context: Context,
): Promise<string | undefined> {
  const failure = await failureOfTest(first, second, context);
  if (failure === undefined) {
    if (first !== undefined) await prepareFailureAt(first, context);
    return undefined;
  }
  const option = OF_A_NEW_RUN.find((name) => options[name] !== undefined);
  if (option !== undefined)
    throw new UsageError(
      `--${option} starts a new run, and a test names a recorded one. Give one of the two.`,
    );
  await prepareFailure(failure.lab, failure.file, context);
  return failure.file;
}
