// Explanations for the tests of part A that a wrong acceptor or a wrong Learn fails first.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { contradictedAnswer } from '../causes/broken-promises.ts';
import { earlyLearn } from '../causes/early-learn.ts';
import { firstMisstep } from '../causes/synod-missteps.ts';
import { explainedA } from './explained.ts';

const OF_ACCEPTORS = ['A3', 'A4', 'A5', 'A7', 'A9'];

export const withAcceptorCauses: readonly LabTest[] = explainedA.map((test) => {
  if (OF_ACCEPTORS.includes(test.id)) return explainedTest(test, contradictedAnswer, earlyLearn);
  if (test.id === 'A14') return explainedTest(test, firstMisstep, earlyLearn);
  return test.id === 'A23' ? explainedTest(test, earlyLearn) : test;
});
