// Lets the report of an example begin at the first wrong step of its run. This code runs only after the example has failed,
// so it changes the report and never the verdict.

import { LabFailure, type LabTest, type Subject, type Violation } from '@netsplit/harness';
import { firstWrongStep } from './first-wrong-step.ts';
import { missingElectionStep } from './missing-election-steps.ts';
import { missingLogStep } from './missing-log-steps.ts';
import type { RaftCluster } from './raft-cluster.ts';
import type { WrongStep } from './steps.ts';

/** The scenes that any mistake may fail first. Each of the other examples is built for one mistake, and has better advice on it. */
export const ORDINARY_SCENES: readonly string[] =
  'A1 A2 A3 A4 A5 A6 A7 A10 B1 B2 B3 B4 B5 B6 B7 B8 B9 B11 B15 C1 C2 C3 D1 D2 D3 D4'.split(' ');

/** Returns a test that is no ordinary scene as it is. */
export function explained(test: LabTest): LabTest {
  if (!ORDINARY_SCENES.includes(test.id)) return test;
  return {
    ...test,
    run: async (subject, options) => {
      const clusters: RaftCluster[] = [];
      try {
        return await test.run(collecting(subject, clusters), options);
      } catch (thrown) {
        if (!(thrown instanceof LabFailure)) throw thrown;
        const cluster = clusters[thrown.cluster ?? -1];
        if (cluster === undefined) throw thrown;
        const violation = withCause(thrown.violation, cluster, test.part);
        const { test: description, violates, ran } = thrown;
        throw new LabFailure({
          test: description,
          violates,
          ran,
          cluster: thrown.cluster,
          violation,
        });
      }
    },
  };
}

/** The same subject. It adds each cluster that it makes to a list. */
export function collecting(subject: Subject, clusters: RaftCluster[]): Subject {
  return {
    ...subject,
    cluster: (spec, place) => {
      const cluster = subject.cluster(spec, place);
      clusters.push(cluster as unknown as RaftCluster);
      return cluster;
    },
  };
}

function withCause(violation: Violation, cluster: RaftCluster, part: string): Violation {
  const cause = causeOf(violation, cluster, part);
  if (cause === undefined) return violation;
  const { event, atMs } = cause.at;
  return {
    ...violation,
    sentence: sentenceWith(violation, cause),
    event,
    atMs,
    ...((violation.kind === 'stalled' || event < cluster.eventCount) && {
      noticedAt: cluster.eventCount,
    }),
    advice: cause.advice,
  };
}

function causeOf(violation: Violation, cluster: RaftCluster, part: string): WrongStep | undefined {
  const { kind, event = 0 } = violation;
  if (kind !== 'stalled' && kind !== 'invariant' && kind !== 'expectation') return undefined;
  try {
    if (kind === 'stalled') return wrongOrMissingStep(cluster, part);
    const wrong = firstWrongStep(cluster, part);
    return wrong !== undefined && wrong.at.event <= event ? wrong : undefined;
  } catch (error) {
    // The code has sent a message that is not of the contract. The test's own report stands.
    if (error instanceof TypeError || error instanceof RangeError) return undefined;
    throw error;
  }
}

export function wrongOrMissingStep(cluster: RaftCluster, part: string): WrongStep | undefined {
  return firstWrongStep(cluster, part) ?? missingElectionStep(cluster) ?? missingLogStep(cluster);
}

function sentenceWith(violation: Violation, { sentence, at }: WrongStep): string {
  if (violation.sentence === sentence) return sentence;
  if (violation.kind === 'expectation' && violation.event === at.event) return sentence;
  // The cause replaces the one that a scene or a rule has appended to its first sentence.
  const noticed =
    violation.kind === 'stalled'
      ? `this did not happen within ${Math.round(violation.withinMs)} ms: ${violation.goal}`
      : violation.sentence.split('. ')[0];
  return `${noticed}. It goes wrong at #${at.event}: ${sentence}`;
}
