import type { TestDescription } from './test-description.ts';
import type { RunReport } from './test-run.ts';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import type { Calls } from '../subject/call-log.ts';
import type { Violation } from '../contract/violation.ts';

/** The smallest failing case of a cluster property, and how it was found. */
export interface Counterexample {
  readonly scene: SceneCase;
  /** The case before shrinking. */
  readonly drawn: SceneCase;
  /** fast-check's seed and path, which identify the case. */
  readonly seed: number;
  readonly path: string;
  /** Which of the drawn cases failed, from 1. */
  readonly run: number;
  /** If a storm failed after the usual cases had passed: their number. `run` and `path` then refer to the set `storm`. */
  readonly runsBefore?: number;
  readonly shrinks: number;
}

/** The smallest failing case of a function property or a random walk, and how it was found. */
export interface SmallestInput {
  readonly case: unknown;
  /** Of a walk: the numbers of the events that happened out of order. */
  readonly events?: readonly number[];
  /** The case as lines of text. */
  readonly told: readonly string[];
  readonly seed: number;
  /** Which of the drawn cases failed, from 1. */
  readonly run: number;
  readonly shrinks: number;
}

const NOTHING_RAN: RunReport = {
  runs: 0,
  clusters: 0,
  events: 0,
  operations: 0,
  faults: 0,
  fingerprint: '',
};

/** The code under test failed a test. The message is the sentence of the violation. */
export class LabFailure extends Error {
  override readonly name = 'LabFailure';
  readonly test: TestDescription;
  /** The rule in the paper's words, if all failures of the test break the same one. */
  readonly violates: string | undefined;
  readonly violation: Violation;
  /** The number of the cluster that failed, from 0; undefined if no cluster did. */
  readonly cluster: number | undefined;
  /** For a property: the case. */
  readonly counterexample: Counterexample | undefined;
  /** For a property of functions: the case. */
  readonly input: SmallestInput | undefined;
  /** For a test of random walks: the smallest walk. */
  readonly walk: SmallestInput | undefined;
  /** For an example that has added faults to its scene, or an exploration outside of labs: plain data that a replay gets back as its `case`. */
  readonly variation: unknown;
  /** The calls of the lab's functions, if no cluster failed. */
  readonly calls: Calls | undefined;
  /** The call of `expect` that failed, if shrinking must keep it. */
  readonly site: string | undefined;
  /** Totals of all runs, including those of shrinking. */
  readonly ran: RunReport;

  constructor(failure: {
    readonly test: TestDescription;
    readonly violates?: string;
    readonly violation: Violation;
    readonly cluster?: number;
    readonly counterexample?: Counterexample;
    readonly input?: SmallestInput;
    readonly walk?: SmallestInput;
    readonly variation?: unknown;
    readonly calls?: Calls;
    readonly site?: string;
    readonly ran?: RunReport;
  }) {
    super(failure.violation.sentence);
    this.test = failure.test;
    this.violates = failure.violates;
    this.violation = failure.violation;
    this.cluster = failure.cluster;
    this.counterexample = failure.counterexample;
    this.input = failure.input;
    this.walk = failure.walk;
    this.variation = failure.variation;
    this.calls = failure.calls;
    this.site = failure.site;
    this.ran = failure.ran ?? NOTHING_RAN;
  }
}

/** The failure of a test without drawn cases, with the data that a replay gets back as its `case`. */
export function withVariation(failure: LabFailure, variation: unknown): LabFailure {
  const { test, violates, violation, cluster, ran } = failure;
  return new LabFailure({ test, violates, violation, cluster, ran, variation });
}
