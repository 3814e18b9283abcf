// The scenes of B5 and B15 are full of harmless retries. These explanations lead past them, to the step that went wrong.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { placeForgotten } from '../causes/forgotten-slots.ts';
import { endAtTheHigherVote } from '../causes/repeated-request.ts';
import { chosenSlotSentAgain } from '../causes/silent-reuse.ts';
import { deletedSlotOfAGap } from '../causes/slot-deletions.ts';
import { endAtTheChoice } from '../causes/unapplied-command.ts';
import { stepsWithBallots } from './replaced-choices.ts';

const CAUSES: Readonly<Record<string, readonly Explainer<ReplicatedLog>[]>> = {
  B5: [chosenSlotSentAgain, deletedSlotOfAGap, placeForgotten, endAtTheChoice],
  B15: [endAtTheHigherVote],
};

export const stepsPastRetries: readonly LabTest[] = stepsWithBallots.map((test) => {
  const causes = CAUSES[test.id];
  return causes === undefined ? test : explainedTest(test, ...causes);
});
