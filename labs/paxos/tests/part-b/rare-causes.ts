// Explanations for tests of part B that fail for many mistakes, and whose guides name only one.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { droppedVote } from '../causes/dropped-vote.ts';
import { earlyClaim } from '../causes/early-claim.ts';
import { strayAnswer } from '../causes/stray-answer.ts';
import { whyTwoValues } from '../causes/two-values.ts';
import { withCloserCauses } from './closer-causes.ts';

const CAUSES: Readonly<Record<string, readonly Explainer<ReplicatedLog>[]>> = {
  B12: [strayAnswer, whyTwoValues, earlyClaim],
  B13: [strayAnswer, whyTwoValues, earlyClaim],
  B30: [droppedVote],
};

export const withRareCauses: readonly LabTest[] = withCloserCauses.map((test) => {
  const causes = CAUSES[test.id];
  return causes === undefined ? test : explainedTest(test, ...causes);
});
