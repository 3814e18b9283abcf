// Gives single tests the explainers that fit only their scenes. No verdict depends on it.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { explainedTests } from '../explained-tests.ts';
import { lostInLaterSave, survivingAdd } from './lost-updates.ts';
import { missingReply } from './missing-reply.ts';
import { slowRounds, untriedLink } from './rare-messages.ts';
import { sentBeforeSaved } from './unsaved-write.ts';

const EXPLAINERS = new Map([
  ['B13', [survivingAdd]],
  ['D1', [untriedLink]],
  ['D3', [missingReply]],
  ['D5', [untriedLink]],
  ['D10', [untriedLink]],
  ['F3', [slowRounds]],
  ['F6', [sentBeforeSaved, lostInLaterSave]],
]);

/** The other tests stay the same objects, so the record of failures does not run them again when this file changes. */
export const testsWithCauses: readonly LabTest[] = explainedTests.map((test) => {
  const explainers = EXPLAINERS.get(test.id);
  return explainers === undefined ? test : explainedTest(test, ...explainers);
});
