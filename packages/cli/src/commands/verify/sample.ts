import type { Lab } from '@netsplit/course';
import type { LabTest } from '@netsplit/harness';
import { drawn } from './drawn.ts';
import { missedTests } from './missed-tests.ts';

/** The size of a sample of a lab's checks, and the seed that draws it. */
export interface Sample {
  /** How many mutants with a fresh record run again. */
  readonly count: number;
  readonly seed: number;
}

/** A test takes less time than a mutant, which has to be loaded first. */
const TESTS_FOR_A_MUTANT = 5;

/** The tests that run on the second solution. */
export function sampleOfTests(tests: readonly LabTest[], sample?: Sample): readonly LabTest[] {
  if (sample === undefined) return tests;
  return drawn(tests, sample.count * TESTS_FOR_A_MUTANT, ({ id }) => `${sample.seed} ${id}`);
}

/**
 * The mutants to run: a sample of those that `mutants/failures.json` shows as caught, and all others.
 *
 * @param stale the mutants whose record is out of date, or that cannot be loaded
 */
export async function mutantsToRun(
  lab: Lab,
  mutants: readonly string[],
  stale: readonly string[],
  { count, seed }: Sample,
): Promise<readonly string[]> {
  const { readFailureTable, readMutant } = await import('@netsplit/harness');
  const table = await readFailureTable(lab.dir);
  const recorded: string[] = [];
  for (const name of mutants.filter((one) => !stale.includes(one))) {
    // A run reports a header that cannot be read.
    const header = await readMutant(lab.dir, name).catch(() => undefined);
    if (header !== undefined && missedTests(table, header).length === 0) recorded.push(name);
  }
  const sample = drawn(recorded, count, (name) => `${seed} ${name}`);
  return mutants.filter((name) => sample.includes(name) || !recorded.includes(name));
}
