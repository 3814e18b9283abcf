// Makes explainers of the searches for a wrong step.

import type { Explainer, Finding, LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { firstWrongStep } from './first-wrong-step.ts';
import { stepAmongRestarts } from './random-restarts.ts';
import type { WrongStep } from './steps.ts';

type Search = (cluster: RaftCluster, test: LabTest) => WrongStep | undefined;

const causeAt = ({ at, sentence }: WrongStep): string =>
  `It goes wrong at #${at.event}: ${sentence}`;

/** Keeps the first sentence of the report, and replaces the rest with the step. */
const replacingCause = (sentence: string, step: WrongStep): Finding<Raft> => ({
  ...step,
  sentence: `${sentence.split('. ')[0]}. ${causeAt(step)}`,
  isWhole: true,
});

/** Leaves a stall alone whose cause is known. */
export const inABareStall =
  (explainer: Explainer<Raft>): Explainer<Raft> =>
  (cluster, violation, test) =>
    violation.kind === 'stalled' && violation.advice === undefined
      ? explainer(cluster, violation, test)
      : undefined;

/** The step follows the sentence of the report. */
export const asAddedCause =
  (search: Search): Explainer<Raft> =>
  (cluster, _violation, test) => {
    const step = search(cluster, test);
    return step && { ...step, sentence: causeAt(step) };
  };

/** The step replaces the cause that the report has so far, unless that one is earlier. */
export const asCause =
  (search: Search): Explainer<Raft> =>
  (cluster, { sentence }, test) => {
    const step = search(cluster, test);
    const known = Number(/It goes wrong at #(\d+)/.exec(sentence)?.[1] ?? Infinity);
    if (step === undefined || known < step.at.event) return undefined;
    return replacingCause(sentence, step);
  };

/** The first wrong step of a run without crashes. A follower that has shortened its log has a better report already. */
export const wrongStep: Explainer<Raft> = (cluster, { kind, sentence, event = Infinity }, test) => {
  const step = firstWrongStep(cluster, test);
  if (step === undefined || sentence.includes('AppendEntries that ends before it'))
    return undefined;
  if (kind !== 'stalled' && step.at.event > event) return undefined;
  return replacingCause(sentence, step);
};

/** A report on endless refusals has followed the refused entry already. The first wrong step is often only the first refusal. */
export const wrongStepAmongRestarts: Explainer<Raft> = (cluster, violation, test) =>
  violation.sentence.includes('It had acknowledged index')
    ? undefined
    : asCause(stepAmongRestarts)(cluster, violation, test);
