// Adds the cause to the failure of an example. It runs only after the failure, so it changes no verdict.

import {
  type Act,
  type Cluster,
  LabFailure,
  type LabTest,
  type Protocol,
  type Violation,
} from '@netsplit/harness';

/** The cause of a failure, as far as the run shows it. */
export interface Finding<P extends Protocol> {
  /** Follows the sentence of the failure. The report lists each event that is named as `#12`. */
  readonly sentence: string;
  readonly advice: string;
  /** The report ends with this act. Default: it ends where the test has failed. */
  readonly at?: Act<P>;
  /** The broken rule, if the run shows that it is another one than the invariant names. */
  readonly rule?: string;
}

export type Explainer<P extends Protocol> = (
  cluster: Cluster<P>,
  violation: Violation,
) => Finding<P> | undefined;

/** Failures of other kinds, such as errors, show their cause themselves. */
const KINDS: ReadonlySet<Violation['kind']> = new Set(['invariant', 'expectation', 'stalled']);

/** The same tests. If an example fails, the first explainer with a finding adds it to the report. */
export function explained<P extends Protocol>(
  tests: readonly LabTest[],
  ...explainers: readonly Explainer<P>[]
): readonly LabTest[] {
  return tests.map((test) => (test.kind === 'example' ? withCause(test, explainers) : test));
}

function withCause<P extends Protocol>(
  test: LabTest,
  explainers: readonly Explainer<P>[],
): LabTest {
  const run: LabTest['run'] = async (subject, options) => {
    const clusters: Cluster[] = [];
    const cluster: typeof subject.cluster = (spec, place) => {
      const made = subject.cluster(spec, place);
      clusters.push(made);
      return made;
    };
    try {
      return await test.run({ ...subject, cluster }, options);
    } catch (thrown) {
      if (!(thrown instanceof LabFailure) || !KINDS.has(thrown.violation.kind)) throw thrown;
      const failed = clusters[thrown.cluster ?? -1] as Cluster<P> | undefined;
      const found = failed && firstFinding(explainers, failed, thrown.violation);
      if (found === undefined) throw thrown;
      const { violates, ran } = thrown;
      const violation = withFinding(thrown.violation, found, failed?.eventCount);
      throw new LabFailure({
        test: thrown.test,
        violates,
        violation,
        cluster: thrown.cluster,
        ran,
      });
    }
  };
  return { ...test, run };
}

function firstFinding<P extends Protocol>(
  explainers: readonly Explainer<P>[],
  cluster: Cluster<P>,
  violation: Violation,
): Finding<P> | undefined {
  for (const explain of explainers) {
    try {
      const found = explain(cluster, violation);
      if (found !== undefined) return found;
    } catch (error) {
      // A message or an output is not of the contract. The failure stays as it is.
      if (!(error instanceof TypeError)) throw error;
    }
  }
  return undefined;
}

function withFinding<P extends Protocol>(
  violation: Violation,
  { sentence, advice, at, rule }: Finding<P>,
  noticedAt: number | undefined,
): Violation {
  return {
    ...violation,
    ...(violation.kind === 'invariant' && rule !== undefined && { rule }),
    ...(at !== undefined && { event: at.event, atMs: at.atMs, noticedAt }),
    sentence: `${violation.sentence}. ${sentence}`,
    advice,
  };
}
