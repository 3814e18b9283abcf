// Gives explainers to the first examples of parts C and D, which many mistakes fail. No verdict depends on it.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { testsWithProbes } from './lost-without-retiring.ts';
import { secondSlot } from './second-slot.ts';
import { silentWriter } from './silent-writer.ts';

const EXPLAINERS = new Map([
  ['C3', silentWriter],
  ['D2', secondSlot],
]);

/** The other tests stay the same objects, so the record of failures does not run them again when this file changes. */
export const testsWithFirstCauses: readonly LabTest[] = testsWithProbes.map((test) => {
  const explainer = EXPLAINERS.get(test.id);
  return explainer === undefined ? test : explainedTest(test, explainer);
});
