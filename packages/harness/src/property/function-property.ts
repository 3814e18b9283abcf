import type { Arbitrary } from 'fast-check';
import { atOnce, warnOnce } from '@netsplit/simulator/parts';
import type { CalledFunctions } from '../subject/called-functions.ts';
import type { Subject } from '../subject/subject.ts';
import { asCondition } from '../contract/condition.ts';
import { NO_READING } from '../contract/reading.ts';
import { complaintOf } from '../contract/returned-finding.ts';
import type { Protocol } from '../contract/contract.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { partOf, type TestDescription } from '../testing/test-description.ts';
import type { RunOptions, RunReport } from '../testing/test-run.ts';
import { TestExecution } from '../testing/test-execution.ts';
import { checkDrawn } from './drawn-cases.ts';
import { warnOfSharedState } from './shared-state.ts';
import { isWithoutRun } from './shrinking.ts';

/** A property of a lab's functions, for random input. */
export interface FunctionPropertySpec<P extends Protocol, Case>
  extends Omit<TestDescription, 'reading'>, Partial<Pick<TestDescription, 'reading'>> {
  /** The rule, in the paper's words: `only the keys of a member that left move`. */
  readonly violates: string;
  /** Draws cases, which are plain data and shrink to smaller ones. */
  readonly cases: Arbitrary<Case>;
  /** Describes a case in lines of text: `members: a, b, c`. */
  told(input: Case): readonly string[];
  /** Calls the functions, and checks their results with `functions.expect` or an assertion. A returned text, error or bad verdict fails too. */
  check(functions: CalledFunctions<P>, input: Case): void;
  /** Conditions that at least one case must meet. Otherwise the property proves nothing, and fails. Default: none. */
  readonly needs?: readonly FunctionNeed<Case>[];
}

/** A kind of case that must be drawn at least once. Otherwise the property proves nothing. */
export interface FunctionNeed<Case> {
  /** `a member with keys left` */
  readonly mark: string;
  /** Whether a case is of this kind. */
  when(input: Case): boolean;
}

/**
 * Makes a property test of pure functions: cases are drawn from the run's seed, and the first that
 * fails is shrunk to a small one, which the failure shows.
 *
 * @example
 * export const nobodyElsesKeysMove = functionProperty<ConsistentHashing, Case>({
 *   id: 'A5',
 *   title: 'a member that leaves moves its own keys only',
 *   reading: { work: 'karger-1997', section: 'Consistent Hashing' },
 *   violates: 'monotonicity',
 *   cases: fc.record({ members, keys, leaver: fc.nat() }),
 *   told: ({ members }) => [`members: ${members.join(', ')}`],
 *   check: (functions, { members, keys }) => {
 *     const before = functions.call('ringOwners', members, keys);
 *     functions.expect(before.length === keys.length, 'every key has an owner');
 *   },
 *   needs: [],
 * });
 */
export function functionProperty<P extends Protocol, Case>(
  given: FunctionPropertySpec<P, Case>,
): LabTest {
  const spec = {
    ...given,
    reading: given.reading ?? NO_READING,
    needs: given.needs ?? [],
  };
  const { id, part = partOf(id), title, reading, guide } = spec;
  return {
    id,
    part,
    title,
    reading,
    guide,
    kind: 'property',
    input: {
      violates: spec.violates,
      cases: spec.cases,
      told: (input) => spec.told(input as Case),
    },
    run: (subject, options) => checkFunctions(spec, subject, options),
  };
}

async function checkFunctions<P extends Protocol, Case>(
  spec: Required<Pick<FunctionPropertySpec<P, Case>, 'reading' | 'needs'>> &
    FunctionPropertySpec<P, Case>,
  anySubject: Subject,
  options: RunOptions,
): Promise<RunReport> {
  const session = new TestExecution(spec, anySubject, options);
  const subject = session.subject<P>();
  const marks = new Map(spec.needs.map(({ mark }) => [mark, 0]));
  const runAndMark = (input: Case): Promise<void> =>
    session.attempt(async () => {
      const functions = subject.functions();
      const returned = atOnce<unknown>('check', spec.check(functions, input));
      if (returned === false)
        warnOnce('the result of check is ignored: call functions.expect() to fail');
      const complaint = returned === false ? undefined : complaintOf(returned);
      if (complaint !== undefined) functions.expect(false, complaint);
      for (const { mark, when } of spec.needs) {
        if (asCondition('a need', when(input))) marks.set(mark, (marks.get(mark) ?? 0) + 1);
      }
    });
  const report = (): RunReport => ({ ...session.report(), marks: Object.fromEntries(marks) });
  if (options.case !== undefined) {
    await runAndMark(options.case as Case);
    return report();
  }

  const isUnmet = (): boolean => [...marks.values()].includes(0);
  const drawing = { cases: spec.cases, run: runAndMark, isUnmet, events: () => session.events };
  const { details, runs, passed } = await checkDrawn(drawing, options);
  const { counterexample, errorInstance } = details;
  if (counterexample !== null && errorInstance instanceof LabFailure) {
    if (isWithoutRun(errorInstance)) throw errorInstance;
    const [input] = counterexample;
    const { numRuns: run, numShrinks: shrinks } = details;
    const failure = session.failure(errorInstance.violation, {
      input: { case: input, told: spec.told(input), seed: options.seed, run, shrinks },
      calls: errorInstance.calls,
    });
    await warnOfSharedState(spec.title, anySubject, passed, runAndMark);
    throw failure;
  }
  // An error from outside the functions, in a generator for instance, is a mistake in the test itself.
  if (details.failed) await session.attempt(() => Promise.reject(errorInstance));
  for (const [mark, count] of marks) {
    // A run of a single case serves to look at that case, so its needs do not matter.
    if (count > 0 || options.runs === 1 || options.checksNeeds === false) continue;
    const sentence = `none of ${runs} cases met what this test is about: ${mark}`;
    throw session.failure({ kind: 'vacuous', sentence, mark, runs });
  }
  return report();
}
