// The scene of B5 is full of harmless retries. These explanations lead past them, to the step that went wrong.

import { explainedTest, type LabTest } from '@netsplit/harness';
import { placeForgotten } from '../causes/forgotten-slots.ts';
import { chosenSlotSentAgain } from '../causes/silent-reuse.ts';
import { deletedSlotOfAGap } from '../causes/slot-deletions.ts';
import { endAtTheChoice } from '../causes/unapplied-command.ts';
import { stepsWithBallots } from './replaced-choices.ts';

const CAUSES = [chosenSlotSentAgain, deletedSlotOfAGap, placeForgotten, endAtTheChoice];

export const stepsPastRetries: readonly LabTest[] = stepsWithBallots.map((test) =>
  test.id === 'B5' ? explainedTest(test, ...CAUSES) : test,
);
