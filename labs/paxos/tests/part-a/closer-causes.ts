// Explanations for the tests of part A that a wrong acceptor fails first.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { contradictedAnswer } from '../causes/broken-promises.ts';
import { explainedA } from './explained.ts';

const OF_ACCEPTORS = ['A3', 'A4', 'A5', 'A7', 'A9'];

export const withAcceptorCauses: readonly LabTest[] = explainedA.map((test) =>
  OF_ACCEPTORS.includes(test.id) ? explainedTest(test, contradictedAnswer) : test,
);
