// The first tests of part C, with the explainers of what a server has saved and what it assumes after a restart.

import { type Explainer, explainedTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { assumedCommit } from './assumed-commit.ts';
import { unreadableJournal, unsavedCommand } from './disk-steps.ts';
import { bareStall, stepAmongRestarts } from './random-restarts.ts';
import { singleScenes } from './single-scenes.ts';
import type { WrongStep } from './steps.ts';

/** A report on endless refusals has followed the refused entry already. The first wrong step is often only the first refusal. */
const anyWrongStep: Explainer<Raft> = (cluster, violation, test) =>
  violation.sentence.includes('It had acknowledged index')
    ? undefined
    : asCause(stepAmongRestarts)(cluster, violation, test);

export const restartScenes: readonly LabTest[] = singleScenes.C.map((test) => {
  if (test.kind === 'property') {
    return explainedTest(
      test,
      asCause(unreadableJournal),
      asCause(assumedCommit),
      anyWrongStep,
      bareStall,
    );
  }
  if (test.id !== 'C1' && test.id !== 'C2') return test;
  return explainedTest(test, asCause(unreadableJournal), asCause(unsavedCommand));
});

/** The step replaces the cause that the report has so far, unless that one is earlier. */
function asCause(
  search: (cluster: RaftCluster, test: LabTest) => WrongStep | undefined,
): Explainer<Raft> {
  return (cluster, { sentence }, test) => {
    const step = search(cluster, test);
    const known = Number(/It goes wrong at #(\d+)/.exec(sentence)?.[1] ?? Infinity);
    if (step === undefined || known < step.at.event) return undefined;
    const whole = `${sentence.split('. ')[0]}. It goes wrong at #${step.at.event}: ${step.sentence}`;
    return { ...step, sentence: whole, isWhole: true };
  };
}
