// Closer explanations for the tests of part D that fail for many mistakes.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { insteadOfGeneral } from '../causes/general-findings.ts';
import { idleLeader } from '../causes/idle-leader.ts';
import { lostVotes } from '../causes/lost-votes.ts';
import { stallBeforeTheRestart, storeLostInARestart } from '../causes/restarted-members.ts';
import { explainedD } from './explained.ts';

export const withMemberCauses: readonly LabTest[] = explainedD.map((test) => {
  if (test.id === 'D4') return explainedTest(test, stallBeforeTheRestart, storeLostInARestart);
  return ['D8', 'D14'].includes(test.id)
    ? explainedTest(test, ...[lostVotes, idleLeader].map(insteadOfGeneral))
    : test;
});
