// Lab tests as tests of vitest: for an editor's test panel, and for CI. `runTests` makes the verdicts, so that
// they are the same as without vitest.
import { parse } from 'node:path';
import { describe, expect, test } from 'vitest';
import { warnOnce } from '@netsplit/simulator/parts';
import { runTests, type TestRun } from './testing/run-tests.ts';
import { howFar } from './testing/how-far.ts';
import { withOwnIds } from './testing/own-ids.ts';
import { NO_LAB, type Subject } from './subject/subject.ts';
import type { LabTest } from './testing/lab-test.ts';

/** Enough for a hundred cases of a large property and their shrinking on a slow machine. */
const TIMEOUT_MS = 120_000;

/**
 * Registers each lab test as a test of its own, grouped by part.
 *
 * @param options.subject loaded once, when the first test runs
 * @example
 * registerLabTests({ tests, subject: () => loadSubject({ labDir, source: 'solution' }) });
 */
export function registerLabTests(
  options: Omit<TestRun, 'tests' | 'subject' | 'onResult' | 'onStart' | 'signal'> & {
    readonly tests: readonly LabTest[];
    readonly subject: () => Subject | Promise<Subject>;
  },
): void {
  const { tests: given, subject: load, ...run } = options;
  const tests = withOwnIds(given);
  let loading: Promise<Subject> | undefined;
  for (const part of new Set(tests.map((labTest) => labTest.part))) {
    describe(`part ${part}`, () => {
      for (const labTest of tests.filter((candidate) => candidate.part === part)) {
        // oxlint-disable-next-line vitest/expect-expect -- the verdict is runTests' own
        test(`${labTest.id} ${labTest.title}`, { timeout: TIMEOUT_MS }, async () => {
          loading ??= Promise.resolve(load());
          const subject = namedAfterFile(await loading);
          const [result] = await runTests({ ...run, tests: [labTest], subject });
          if (result?.failure !== undefined) expect.fail(result.failure.text);
          // A lab limits its searches on purpose.
          if (subject.lab === NO_LAB && result?.explored?.complete === false)
            warnOnce(`"${labTest.title}" is no proof: ${howFar(result.explored)}`);
        });
      }
    });
  }
}

/** Traces are named after their subject, and the tests of two files may have the same ids. */
function namedAfterFile(subject: Subject): Subject {
  const { name } = parse(expect.getState().testPath ?? '');
  return subject.name === 'classes' && name !== '' ? { ...subject, name } : subject;
}

/**
 * Registers a test for each seed, which passes if the code passes all of the lab's tests with that seed. For code that is
 * known to be correct.
 *
 * @param options.subject loaded once, when the first test runs
 * @example
 * registerSeeds({ tests, seeds: [2, 3], subject: () => loadSubject({ labDir, source: 'another-solution' }) });
 */
export function registerSeeds(options: {
  readonly tests: readonly LabTest[];
  readonly seeds: readonly number[];
  readonly subject: () => Subject | Promise<Subject>;
}): void {
  let loading: Promise<Subject> | undefined;
  test.each(options.seeds)('passes with seed %i', { timeout: 3 * TIMEOUT_MS }, async (seed) => {
    loading ??= Promise.resolve(options.subject());
    // An exhaustive test is the same with every seed.
    const tests = options.tests.filter(
      ({ kind }) => kind !== 'exhaustive' || seed === options.seeds[0],
    );
    const results = await runTests({ tests, subject: await loading, seed, twice: false });
    expect(results.flatMap(({ failure }) => failure?.text ?? []).join('\n\n')).toBe('');
  });
}
