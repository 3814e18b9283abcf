// The advice of these scenes is about one mistake. The answers in the run tell whether it is another one.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { contradictedAnswer } from '../causes/broken-promises.ts';
import { answerWithoutMajority } from '../causes/early-answer.ts';
import { withAcceptorCauses } from './closer-causes.ts';

export const withEarlierAnswers: readonly LabTest[] = withAcceptorCauses.map((test) => {
  if (test.id === 'A2') return explainedTest(test, answerWithoutMajority);
  return test.id === 'A21' ? explainedTest(test, contradictedAnswer) : test;
});
