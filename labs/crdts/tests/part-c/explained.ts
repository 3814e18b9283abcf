// The record of failures runs a test again when its module changes. C7 is slow, so it gets its explainer outside of the index.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { deltaTrail } from '../causes/delta-trail.ts';
import { lateReply } from '../causes/late-reply.ts';
import { partC } from '../part-c.ts';

export const explainedPartC: readonly LabTest[] = partC.map((test) => {
  if (test.id === 'C5') return explainedTest(test, lateReply);
  return test.id === 'C7' ? explainedTest(test, deltaTrail) : test;
});
