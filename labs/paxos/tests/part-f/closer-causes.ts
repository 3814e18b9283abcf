// Explanations for F4 and F5. Their guides are about time-outs, and they also fail for other mistakes.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { DelayedSynod } from '../../contract.ts';
import { firstWrongMessage } from '../causes/first-wrong-message.ts';
import { ignoredLearn } from '../causes/ignored-learn.ts';
import { noLeader } from '../causes/no-leader.ts';
import { shortPatience } from '../causes/short-patience.ts';
import { explainedF } from './explained.ts';

type Cause = Explainer<DelayedSynod>;

// It looks at the messages of part A, and Alive is none of them.
const wrongMessage = firstWrongMessage as unknown as Cause;

function unlessExplained(explain: Cause): Cause {
  return (cluster, violation, test) =>
    violation.advice === undefined ? explain(cluster, violation, test) : undefined;
}

/** F4 plays its run by hand. So a missing answer fails an expectation there, and `noLeader` explains only a stall. */
const noLeaderByHand: Cause = (cluster, violation, test) =>
  noLeader(cluster, { ...violation, kind: 'stalled' } as typeof violation, test);

const LAST_RESORTS: Readonly<Record<string, Cause>> = { F4: noLeaderByHand, F5: shortPatience };

export const withPatientCauses: readonly LabTest[] = explainedF.map((test) => {
  const last = LAST_RESORTS[test.id];
  return last ? explainedTest(test, wrongMessage, ignoredLearn, unlessExplained(last)) : test;
});
