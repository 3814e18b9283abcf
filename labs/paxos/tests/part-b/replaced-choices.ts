// Many mistakes give a chosen slot of these scenes a second value. The ballots in the messages tell them apart.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { replacedChoice } from '../causes/replaced-choice.ts';
import { stepsOfB } from './collecting-leaders.ts';
import { impliedWithBatches, longerWithBatches } from './collecting-rivals.ts';

/** The two lists of `whyTwoValues`. Any other advice is about one step already. */
const GENERAL = /^(A new leader proposes for each slot|No message could have told)/;

const insteadOfAList: Explainer<ReplicatedLog> = (cluster, violation, test) =>
  GENERAL.test(violation.advice ?? '') ? replacedChoice(cluster, violation, test) : undefined;

export const stepsWithBallots: readonly LabTest[] = stepsOfB.map((test) =>
  ['B3', 'B7', 'B15', 'B42', 'B62'].includes(test.id) ? explainedTest(test, insteadOfAList) : test,
);
export const impliedWithBallots: LabTest = explainedTest(impliedWithBatches, replacedChoice);
export const longerWithBallots: LabTest = explainedTest(longerWithBatches, replacedChoice);
