// Explanations for E3, which fails for mistakes in several steps. Their advice replaces the general one.

import { explainedTest, type LabTest } from '@netsplit/harness';
import {
  behindAfterARestart,
  passedOverAWrite,
  slowWithoutOwners,
} from '../causes/returned-replica.ts';
import { explainedE } from './explained.ts';

export const withOwnerCauses: readonly LabTest[] = explainedE.map((test) =>
  test.id === 'E3'
    ? explainedTest(test, slowWithoutOwners, behindAfterARestart, passedOverAWrite)
    : test,
);
