// Runs tests on a machine-made mistake, in a thread of its own because any of them may loop for ever.
import { labAt } from '@netsplit/course';
import { SubjectError } from '@netsplit/harness';
import { isCatch, type Mutation, openTrialBench, type Trial } from '@netsplit/harness/mutation';
import type { PrepareRisky } from '../threads/risky-work.ts';
import { loadTests } from '../workspace/lab-code.ts';

/** A test, and the number of cases that it gets. */
export type Attempt = Pick<Trial, 'test' | 'runs'>;

/** The code to run. Without a mutation it is the reference. */
export interface MutationTask {
  readonly mutation?: Mutation;
  /** The tests to run, in this order, until one catches the mistake. */
  readonly attempts: readonly Attempt[];
}

export interface MutationResult {
  /** Why the code could not be loaded. */
  readonly refused?: string;
  /** The tests that were run. Only the last may have caught the mistake. */
  readonly trials: readonly Trial[];
}

export const prepare: PrepareRisky<{ labDir: string }, MutationTask, MutationResult> = async (
  { labDir },
  tell,
) => {
  const [all, bench] = await Promise.all([loadTests(labAt(labDir)), openTrialBench(labDir)]);
  return async ({ mutation, attempts }) => {
    const trials: Trial[] = [];
    try {
      const tryTest = await bench.load(mutation);
      for (const [index, { test: id, runs }] of attempts.entries()) {
        const test = all.find((one) => one.id === id);
        if (test === undefined) continue;
        tell(String(index));
        const trial = await tryTest(test, runs);
        trials.push(trial);
        if (isCatch(trial)) break;
      }
      return { trials };
    } catch (error) {
      if (error instanceof SubjectError) return { refused: error.message, trials };
      throw error;
    }
  };
};
