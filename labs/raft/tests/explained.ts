// Lets the report of an example begin at the first wrong step of its run.

import type { Finding, LabTest, Violation } from '@netsplit/harness';
import type { Raft } from '../contract.ts';
import { firstWrongStep } from './first-wrong-step.ts';
import { missingElectionStep } from './missing-election-steps.ts';
import { missingLogStep } from './missing-log-steps.ts';
import type { RaftCluster } from './raft-cluster.ts';
import type { WrongStep } from './steps.ts';

/** The scenes that any mistake may fail first. Each of the other examples is built for one mistake, and has better advice on it. */
export const ORDINARY_SCENES: readonly string[] =
  'A1 A2 A3 A4 A5 A6 A7 A10 B1 B2 B3 B4 B5 B6 B7 B8 B9 B11 B15 C1 C2 C3 C4 D1 D2 D3 D4'.split(' ');

/** The first wrong or missing step of an ordinary scene. */
export function firstMisstep(
  cluster: RaftCluster,
  violation: Violation,
  { id, part }: LabTest,
): Finding<Raft> | undefined {
  if (!ORDINARY_SCENES.includes(id)) return undefined;
  const cause = causeOf(violation, cluster, part);
  return cause && { ...cause, sentence: sentenceWith(violation, cause), isWhole: true };
}

function causeOf(violation: Violation, cluster: RaftCluster, part: string): WrongStep | undefined {
  if (violation.kind === 'stalled') return wrongOrMissingStep(cluster, part);
  const wrong = firstWrongStep(cluster, part);
  return wrong !== undefined && wrong.at.event <= (violation.event ?? 0) ? wrong : undefined;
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
