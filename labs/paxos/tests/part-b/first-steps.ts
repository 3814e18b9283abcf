// Explanations for scenes of part B in which a rule breaks long after the first wrong step.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { deletedBeforeApplied } from '../causes/early-deletion.ts';
import { impatientFollower, neverLeads } from '../causes/needless-ballots.ts';
import { oldAnswerCounted } from '../causes/old-answer.ts';
import { foreignVoteReplaced } from '../causes/replaced-vote.ts';
import { unnamedNoOp } from '../causes/unnamed-no-op.ts';
import { unnamedVote } from '../causes/unnamed-vote.ts';
import { withRareCauses } from './rare-causes.ts';

const CAUSES: Readonly<Record<string, readonly Explainer<ReplicatedLog>[]>> = {
  B4: [impatientFollower],
  B5: [deletedBeforeApplied],
  B17: [deletedBeforeApplied],
  B18: [unnamedVote],
  B22: [foreignVoteReplaced],
  B26: [oldAnswerCounted],
  B30: [foreignVoteReplaced],
  B36: [neverLeads],
  B50: [unnamedNoOp],
};

export const withFirstSteps: readonly LabTest[] = withRareCauses.map((test) => {
  const causes = CAUSES[test.id];
  return causes === undefined ? test : explainedTest(test, ...causes);
});
