import type { Cluster } from '../cluster/cluster.ts';
import type { Act } from '../contract/act.ts';
import type { Protocol } from '../contract/contract.ts';
import type { Violation } from '../contract/violation.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from './lab-failure.ts';
import type { LabTest } from './lab-test.ts';

/** The cause of a failure, as far as its run shows it. */
export interface Finding<P extends Protocol = Protocol> {
  /** Follows the sentence of the failure. The report lists each earlier event that is named as `#12`. */
  readonly sentence?: string;
  /** Whether `sentence` replaces that of the failure. Default false. */
  readonly isWhole?: boolean;
  readonly advice: string;
  /** The report ends with this act. Default: it ends where the test has failed. */
  readonly at?: Act<P>;
  /** The broken rule, if the run shows that it is another one than the invariant names. */
  readonly rule?: string;
}

/** Looks for the cause of a failure in its cluster. Undefined if the run does not show it. */
export type Explainer<P extends Protocol = Protocol> = (
  cluster: Cluster<P>,
  violation: Violation,
  test: LabTest,
) => Finding<P> | undefined;

/** Failures of other kinds, such as errors, show their cause themselves. */
const KINDS: ReadonlySet<Violation['kind']> = new Set(['invariant', 'expectation', 'stalled']);

/**
 * The same tests. If an example fails in a cluster, the first explainer with a finding adds it to the report.
 *
 * Explainers run only after a failure. So they change no verdict, cost right code nothing, and may look for more than the lab
 * demands. An explainer that throws a `TypeError` or a `RangeError` has no finding: the code may send messages of any shape.
 */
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
    const cluster: Subject['cluster'] = (spec, place) => {
      const made = subject.cluster(spec, place);
      clusters.push(made);
      return made;
    };
    try {
      return await test.run({ ...subject, cluster }, options);
    } catch (thrown) {
      if (!(thrown instanceof LabFailure) || !KINDS.has(thrown.violation.kind)) throw thrown;
      const failed = clusters[thrown.cluster ?? -1] as Cluster<P> | undefined;
      const found = failed && firstFinding(explainers, [failed, thrown.violation, test]);
      if (failed === undefined || found === undefined) throw thrown;
      const violation = withFinding(thrown.violation, found, failed.eventCount);
      const { violates, ran } = thrown;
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
  failure: Parameters<Explainer<P>>,
): Finding<P> | undefined {
  for (const explain of explainers) {
    try {
      const found = explain(...failure);
      if (found !== undefined) return found;
    } catch (error) {
      if (!(error instanceof TypeError || error instanceof RangeError)) throw error;
    }
  }
  return undefined;
}

function withFinding<P extends Protocol>(
  violation: Violation,
  { sentence, isWhole = false, advice, at, rule }: Finding<P>,
  noticedAt: number,
): Violation {
  const isEarlier = at !== undefined && (violation.kind === 'stalled' || at.event < noticedAt);
  return {
    ...violation,
    ...(violation.kind === 'invariant' && rule !== undefined && { rule }),
    ...(at !== undefined && { event: at.event, atMs: at.atMs }),
    ...(isEarlier && { noticedAt }),
    ...(sentence !== undefined && {
      sentence: isWhole ? sentence : `${violation.sentence}. ${sentence}`,
    }),
    advice,
  };
}
