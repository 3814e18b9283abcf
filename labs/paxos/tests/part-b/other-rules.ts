// The advice of B65 is about a lost vote. A rule may break in its scene before any slot has a second value.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { withFirstSteps } from './first-steps.ts';

/** The advice of the scene still comes first if no explainer has found a replaced vote. Then the rule knows more. */
const ruleFirst: Explainer<ReplicatedLog> = (_cluster, { kind, advice = '' }) => {
  const [scene, general] = advice.split(' In general: ');
  if (kind !== 'invariant' || general === undefined) return undefined;
  return { advice: `${general} General advice for this test: ${scene}` };
};

export const withOtherRules: readonly LabTest[] = withFirstSteps.map((test) =>
  test.id === 'B65' ? explainedTest(test, ruleFirst) : test,
);
