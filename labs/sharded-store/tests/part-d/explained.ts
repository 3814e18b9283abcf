// Tests of part D with the explainers that fit their scenes.

import { explained } from '@netsplit/harness';
import { endedByAnotherReply } from '../causes/confirmations.ts';
import { earlyConfirmation } from '../causes/early-confirmation.ts';
import { endedSending } from '../causes/ended-sending.ts';
import { ignoredConfirmation } from '../causes/idle-steps.ts';
import { lastConfirmation } from '../causes/last-confirmation.ts';
import { possibleDeletion } from '../causes/move-steps.ts';
import { onlyIn } from '../causes/only-in.ts';
import { vanishedValue } from '../causes/vanished-value.ts';
import { wrongWrite } from '../causes/wrong-write.ts';
import { confirmations } from '../several-parts/late-messages.ts';
import { overlappingConfirmations } from '../several-parts/overlapping-moves.ts';
import { lateDeletion } from './late-deletion.ts';
import { leftoverCopies, lostDeletion, patientDeletion } from './leftover-copies.ts';
import { overtakenConfirmation } from './overtaken-confirmation.ts';
import { partialConfirmation } from './partial-confirmation.ts';

export const lateConfirmations = explained(
  confirmations,
  wrongWrite,
  vanishedValue,
  endedSending,
  onlyIn(['D5'], earlyConfirmation),
  onlyIn(['D7'], lastConfirmation),
);

export const confirmationsOfSeveralMoves = explained(
  overlappingConfirmations,
  possibleDeletion,
  endedSending,
  onlyIn(['D10'], ignoredConfirmation),
);

export const hardDeletions = explained(
  leftoverCopies,
  endedByAnotherReply,
  onlyIn(['D11'], ignoredConfirmation),
);

export const lostDeletions = explained([lostDeletion, patientDeletion], lastConfirmation);

export const oneOfSeveralShards = explained([partialConfirmation], possibleDeletion, endedSending);

export const overtakenDeletion = explained(
  [overtakenConfirmation],
  endedByAnotherReply,
  ignoredConfirmation,
);

export const lateDeletions = explained(lateDeletion, endedSending);
