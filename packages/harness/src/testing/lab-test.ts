import type { Arbitrary } from 'fast-check';
import type { FaultSetName } from '../property/arbitrary/fault-set.ts';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import type { Subject } from '../subject/subject.ts';
import type { Exploration } from '../property/exploration.ts';
import type { Protocol } from '../contract/contract.ts';
import { warnOfMisplaced } from '../contract/misplaced.ts';
import { NO_READING } from '../contract/reading.ts';
import type { Invariant } from '../cluster/cluster.ts';
import { partOf, type TestDescription, type TestKind } from './test-description.ts';
import { TestExecution } from './test-execution.ts';
import type { RunOptions, RunReport } from './test-run.ts';

/** A test of a lab, as data. It uses the code under test only through a {@link Subject}. */
export interface LabTest extends TestDescription {
  readonly part: string;
  readonly kind: TestKind;
  /** The rules and cases of a property. */
  readonly property?: PropertyFace;
  /** The rule and cases of a property of functions. */
  readonly input?: InputFace;
  /** The exploration of an exhaustive test. `netsplit explore` takes it further than the test does. */
  readonly exploration?: LabExploration;
  /**
   * Runs the test.
   *
   * @throws {LabFailure} if the code under test fails the test
   */
  run(subject: Subject, options: RunOptions): Promise<RunReport>;
}

/** The rule and the cases of a property of functions, for use without running it. */
export interface InputFace {
  /** The rule, in the paper's words. */
  readonly violates: string;
  readonly cases: Arbitrary<unknown>;
  /** Describes a case in lines of text. */
  told(input: unknown): readonly string[];
}

/** The rules and the cases of a property, for use without running it. */
export interface PropertyFace {
  /** The rule, in the paper's words. */
  readonly violates: string;
  /** All rules that a run must keep: the invariants, and the goal after the healing. */
  readonly rules: readonly string[];
  /** Checked after every event of a run. */
  readonly invariants: readonly Invariant[];
  /** Requests that a run may have besides those of its case. */
  readonly preparedRequests?: readonly unknown[];
  /** The cases, with faults drawn from the given set. */
  casesUnder(set: FaultSetName): Arbitrary<SceneCase>;
}

/** The cluster that an exhaustive test explores. */
export interface LabExploration {
  /** The rule, in the paper's words. */
  readonly violates: string;
  readonly cluster: Exploration;
  /** The same exploration with another number of nodes; undefined if it makes no sense with that number. */
  readonly sized?: (nodes: number) => Exploration | undefined;
}

/** An example test as its author writes it: act, let time pass, and check the result. */
export interface ExampleSpec<P extends Protocol> extends TestDescription {
  /**
   * Plays the scene. `cluster.expect` and similar calls throw when the code fails. Outside of a lab, it may also return false, an
   * error, or a checker's result.
   */
  run(subject: Subject<P>, options: RunOptions): Promise<unknown>;
}

/**
 * Makes an example test: a scene from the paper, step by step.
 *
 * Describe failures in the paper's words: students read the sentences of `cluster.expect`, `cluster.need` and
 * `cluster.runUntil`. A cluster without a seed gets the run's.
 *
 * @example
 * export const lostRequestIsSentAgain = labTest<FirstContact>({
 *   id: 'A2',
 *   title: 'a request that is lost is sent again',
 *   reading: { work: 'waldo-1994', section: '§4.3' },
 *   guide: 'Set a timer when you send a request, and send it again in onTimer.',
 *   run: async (subject) => {
 *     const cluster = subject.cluster({
 *       nodes: { c1: 'client', s1: 'server' },
 *       faults: [{ kind: 'partition', atMs: 0, groups: [['c1'], ['s1']], forMs: 100 }],
 *     });
 *     const increment = cluster.request('c1', { kind: 'increment' });
 *     await cluster.runUntil(() => increment.answered, {
 *       withinMs: 1000,
 *       what: 'the request is answered once the link is back',
 *     });
 *     cluster.expect(increment.response?.value === 1, `the counter is 1, not ${increment.response?.value}`);
 *   },
 * });
 */
export function labTest<P extends Protocol>(
  spec: Omit<ExampleSpec<P>, 'id' | 'reading'> & Partial<Pick<ExampleSpec<P>, 'id' | 'reading'>>,
): LabTest {
  warnOfMisplaced('labTest()', spec);
  // An example of your own code needs no id and no reading.
  const { run, id = 'example', reading = NO_READING, ...more } = spec;
  const description = { id, reading, ...more };
  return {
    ...description,
    part: description.part ?? partOf(description.id),
    kind: 'example',
    run: async (subject, options) => {
      const session = new TestExecution(description, subject, options);
      await session.attempt(() => run(session.subject<P>(), options));
      return session.report();
    },
  };
}
