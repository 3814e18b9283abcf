// Explanations for D4, whose guide names only one of the mistakes that fail it.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { stallBeforeTheRestart, storeLostInARestart } from '../causes/restarted-members.ts';
import { explainedD } from './explained.ts';

export const withMemberCauses: readonly LabTest[] = explainedD.map((test) =>
  test.id === 'D4' ? explainedTest(test, stallBeforeTheRestart, storeLostInARestart) : test,
);
