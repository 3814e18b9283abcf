// Adds the cause to the failure of an example. It runs only after the failure, so it changes no verdict.

import {
  type Act,
  type Cluster,
  LabFailure,
  type LabTest,
  type Violation,
} from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';
import type { Service } from './service-types.ts';

/** The cause of a failure, as far as the run shows it. */
export interface Finding {
  /** Follows the sentence of the failure. The report lists each event that is named as `#12`. */
  readonly sentence?: string;
  readonly advice: string;
  /** The report ends with this act. Default: it ends where the test has failed. */
  readonly at?: Act<PrimaryBackup>;
}

export type Explainer = (
  cluster: Service,
  violation: Violation,
  test: LabTest,
) => Finding | undefined;

/** The same tests. If an example fails without advice for that very failure, the first explainer with a finding adds it. */
export function explained(
  tests: readonly LabTest[],
  ...explainers: readonly Explainer[]
): readonly LabTest[] {
  return tests.map((test) => (test.kind === 'example' ? withCause(test, explainers) : test));
}

/** An explainer for the tests with these ids only. */
export function inTests(ids: readonly string[], explain: Explainer): Explainer {
  return (cluster, violation, test) =>
    ids.includes(test.id) ? explain(cluster, violation, test) : undefined;
}

function withCause(test: LabTest, explainers: readonly Explainer[]): LabTest {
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
      if (!(thrown instanceof LabFailure) || !needsCause(thrown.violation)) throw thrown;
      const failed = clusters[thrown.cluster ?? -1] as Service | undefined;
      if (failed === undefined) throw thrown;
      const [found] = explainers.flatMap(
        (explain) => explain(failed, thrown.violation, test) ?? [],
      );
      if (found === undefined) throw thrown;
      const { violates, ran } = thrown;
      const violation = withFinding(thrown.violation, found, failed.eventCount);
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

/** An error and a broken rule show their cause themselves. */
function needsCause({ kind, advice }: Violation): boolean {
  return advice === undefined && (kind === 'expectation' || kind === 'stalled');
}

function withFinding(
  violation: Violation,
  { sentence, advice, at }: Finding,
  noticedAt: number,
): Violation {
  return {
    ...violation,
    ...(at !== undefined && { event: at.event, atMs: at.atMs, noticedAt }),
    ...(sentence !== undefined && { sentence: `${violation.sentence}. ${sentence}` }),
    advice,
  };
}
