// The tests of part B, with an explanation for a random run that stalls.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { oldestRequest } from '../causes/oldest-request.ts';
import { explainedB } from './explained.ts';

export const withExplainedProperties: readonly LabTest[] = explainedB.map((test) =>
  test.kind === 'property' ? explainedTest(test, oldestRequest) : test,
);
