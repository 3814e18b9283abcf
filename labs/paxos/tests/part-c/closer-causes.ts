// Explanations for the random networks of part C. They also show the mistakes of part A, in acceptors too.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { FlexibleSynod } from '../../contract.ts';
import { firstWrongMessage } from '../causes/first-wrong-message.ts';
import { noRetry, silentAfterChoice } from '../causes/idle-proposer.ts';
import { ignoredQuorum } from '../causes/ignored-quorum.ts';
import { tooLow } from '../causes/synod-missteps.ts';
import { answersAnotherValue, answersItsWish } from '../causes/wrong-fields.ts';
import { explainedC } from './explained.ts';

// Part C has the messages of part A.
const ofPartA = [
  firstWrongMessage,
  answersItsWish,
  answersAnotherValue,
  silentAfterChoice,
  noRetry,
  tooLow,
] as unknown as readonly Explainer<FlexibleSynod>[];

export const withSynodCauses: readonly LabTest[] = explainedC.map((test) =>
  ['C4', 'C5'].includes(test.id) ? explainedTest(test, ignoredQuorum, ...ofPartA) : test,
);
