// Explanations for the tests of part A that a wrong acceptor, a wrong Learn or a wrong count fails first.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { contradictedAnswer, lowerVote } from '../causes/broken-promises.ts';
import { answerWithoutMajority } from '../causes/early-answer.ts';
import { earlyLearn } from '../causes/early-learn.ts';
import { firstMisstep } from '../causes/synod-missteps.ts';
import { answersAnOldProposal } from '../causes/wrong-fields.ts';
import { explainedA } from './explained.ts';

const OF_ACCEPTORS = ['A2', 'A3', 'A4', 'A5', 'A7', 'A9'];

export const withAcceptorCauses: readonly LabTest[] = explainedA.map((test) => {
  if (OF_ACCEPTORS.includes(test.id))
    return explainedTest(test, lowerVote, contradictedAnswer, earlyLearn, answersAnOldProposal);
  if (test.id === 'A6') return explainedTest(test, lowerVote);
  if (test.id === 'A14') return explainedTest(test, firstMisstep, earlyLearn);
  if (['A12', 'A13'].includes(test.id))
    return explainedTest(test, answerWithoutMajority, contradictedAnswer);
  if (test.id === 'A16') return explainedTest(test, answerWithoutMajority);
  return test.id === 'A23' ? explainedTest(test, earlyLearn) : test;
});
