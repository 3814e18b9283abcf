/** The revision changes no run. It rises after a change of another file, and that file counts. */
const REVISION = 'simulator/src/trace/revision.ts';

/**
 * The files that have changed lately. CI lists them in `NETSPLIT_CHANGED`, one in each line, and leaves out the slowest tests
 * of the others. Without that list, everything counts as changed.
 */
const changedFiles = (): readonly string[] | undefined =>
  process.env['NETSPLIT_CHANGED']?.split('\n').filter((file) => file !== REVISION);

const beginsWithAny = (file: string, starts: readonly string[]): boolean =>
  starts.some((start) => file.startsWith(start));

/**
 * Whether one of these files or folders has changed lately.
 *
 * @param starts the beginnings of paths, from the root of the repository
 */
export function hasChanged(...starts: readonly string[]): boolean {
  return changedFiles()?.some((file) => beginsWithAny(file, starts)) ?? true;
}

/** All that the files `tests/course/<lab>-*.test.ts` run, beside their lab. */
export const UNDER_EVERY_LAB: readonly string[] = [
  'simulator/src/',
  'packages/checkers/src/',
  'packages/explorer/src/',
  'packages/harness/src/',
  'tests/course/edited-reference.ts',
  'package-lock.json',
];

/** Whether a recent change can affect the files `tests/course/<lab>-*.test.ts`. They read no handout. */
export function isLabAffected(lab: string): boolean {
  const starts = [`labs/${lab}/`, `tests/course/${lab}-`, ...UNDER_EVERY_LAB];
  const isCause = (file: string): boolean => !file.endsWith('.md') && beginsWithAny(file, starts);
  return changedFiles()?.some(isCause) ?? true;
}
