// Lets the report of an example begin at the first wrong step of its run.

import type { Finding, StopExplainer, Violation } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { firstWrongStep, type Scene } from './first-wrong-step.ts';
import { missingMembershipStep } from './membership-steps.ts';
import { missingClientStep } from './missing-client-steps.ts';
import { missingElectionStep, unusedMajority } from './missing-election-steps.ts';
import { missingLogStep } from './missing-log-steps.ts';
import { endlessPatience } from './pre-vote-steps.ts';
import { missingStepDown } from './quorum-steps.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { missingReadStep } from './read-steps.ts';
import { missingRemovalStep } from './removal-steps.ts';
import type { WrongStep } from './steps.ts';
import { missingTransferStep } from './transfer-steps.ts';

/** The scenes that any mistake may fail first. Each of the other examples is built for one mistake, and has better advice on it. */
export const ORDINARY_SCENES: readonly string[] = [
  'A1 A2 A3 A4 A5 A6 A7 A10 B1 B2 B3 B4 B5 B6 B7 B8 B9 B11 B15 C1 C2 C3 C4 D1 D2 D3 D4',
  'E1.1 E1.2 E1.3 E1.4 E1.6 E1.9 E2.1 E2.2 E2.3 E2.4 E2.6 E3.1 E3.2 E3.3',
  'F.1 F.2 F.3 F.4 F.5 F.6 F.7 F.8 F2.1 F2.2 F2.3',
].flatMap((ids) => ids.split(' '));

type Search = (cluster: RaftCluster) => WrongStep | undefined;

/** Steps that are overdue when the run ends. They explain a stall, or an expectation that is not met. */
const OVERDUE_STEPS: Readonly<Record<string, readonly Search[]>> = {
  E1: [missingStepDown, endlessPatience, unusedMajority],
  E2: [missingMembershipStep, missingStepDown, missingRemovalStep],
  E3: [missingTransferStep],
  F: [missingClientStep],
  F2: [missingReadStep, missingClientStep],
};

/** The first wrong or missing step of an ordinary scene. In other scenes of part B, the first wrong step before a stall that has no cause yet. */
export function firstMisstep(
  cluster: RaftCluster,
  violation: Violation,
  scene: Scene,
): Finding<Raft> | undefined {
  const isOrdinary = ORDINARY_SCENES.includes(scene.id);
  const isBareStall = violation.kind === 'stalled' && violation.advice === undefined;
  if (!isOrdinary && !(isBareStall && scene.part === 'B')) return undefined;
  const cause = isOrdinary ? causeOf(violation, cluster, scene) : firstWrongStep(cluster, scene);
  return cause && { ...cause, sentence: sentenceWith(violation, cause), isWhole: true };
}

/** The first wrong step of an ordinary scene that an error or the limit of events has stopped. */
export const stepBeforeStop: StopExplainer<Raft> = (cluster, _violation, scene) =>
  ORDINARY_SCENES.includes(scene.id) ? firstWrongStep(cluster, scene) : undefined;

function causeOf(violation: Violation, cluster: RaftCluster, scene: Scene): WrongStep | undefined {
  if (violation.kind === 'stalled') return wrongOrMissingStep(cluster, scene);
  const isInTime = (step?: WrongStep): boolean =>
    step !== undefined && step.at.event <= (violation.event ?? 0);
  const wrong = firstWrongStep(cluster, scene);
  if (violation.kind !== 'expectation') return isInTime(wrong) ? wrong : undefined;
  // The checker of linearizability may name an answer that comes before the wrong one.
  if (wrong !== undefined && scene.part === 'F') return wrong;
  return [wrong, overdueStep(cluster, scene.part)].find(isInTime);
}

export function wrongOrMissingStep(cluster: RaftCluster, scene: Scene): WrongStep | undefined {
  return (
    firstWrongStep(cluster, scene) ??
    missingElectionStep(cluster) ??
    (scene.part in OVERDUE_STEPS ? overdueStep(cluster, scene.part) : missingLogStep(cluster))
  );
}

function overdueStep(cluster: RaftCluster, part: string): WrongStep | undefined {
  return OVERDUE_STEPS[part]?.map((search) => search(cluster)).find((step) => step !== undefined);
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
