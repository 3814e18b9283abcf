// Explanations for E3 and E7, which fail for mistakes in several steps. Their advice replaces the general one.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { insteadOfGeneral } from '../causes/general-findings.ts';
import {
  behindAfterARestart,
  passedOverAWrite,
  slowWithoutOwners,
} from '../causes/returned-replica.ts';
import { unsavedPromise } from '../causes/unsaved-promise.ts';
import { explainedE } from './explained.ts';

export const withOwnerCauses: readonly LabTest[] = explainedE.map((test) => {
  if (test.id === 'E3')
    return explainedTest(test, slowWithoutOwners, behindAfterARestart, passedOverAWrite);
  return test.id === 'E7' ? explainedTest(test, insteadOfGeneral(unsavedPromise)) : test;
});
