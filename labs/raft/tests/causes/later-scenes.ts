// Tests of part E with further explainers. Only the tests that are named here become stale in the mutants' record when this
// file changes.

import { type Explainer, explainedTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { explainedScenes } from './explained-scenes.ts';
import { loyalVoter } from './loyal-voters.ts';
import { singleScenes } from './single-scenes.ts';
import { stuckAddition } from './stuck-addition.ts';

const EXPLAINERS: Readonly<Record<string, Explainer<Raft>>> = {
  'E1.3': loyalVoter,
  'E2.4': stuckAddition,
};

const withExplainers = (tests: readonly LabTest[]): readonly LabTest[] =>
  tests.map((test) => {
    const explainer = EXPLAINERS[test.id];
    return explainer === undefined ? test : explainedTest(test, explainer);
  });

export const laterScenes = {
  E1: withExplainers(explainedScenes.E1),
  E2: withExplainers(singleScenes.E2),
};
