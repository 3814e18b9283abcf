import type { LabTest } from '@netsplit/harness';
import { anyDelivery } from './any-delivery.ts';
import { anyStep } from './any-step.ts';
import { unusualKeys, unusualKeysMove } from './any-text.ts';
import { crossingMoves } from './crossing-moves.ts';
import { farBehind, largeShard, longQueue } from './crowds.ts';
import { doubledEntry } from './doubled-entry.ts';
import { everyCommand } from './every-command.ts';
import { everyMove } from './every-move.ts';
import { everyOrder } from './every-run.ts';
import { everyTimer } from './every-timer.ts';
import { fullRestart } from './full-restart.ts';
import { idleMoves } from './idle-moves.ts';
import { idleRequests } from './idle-requests.ts';
import { lateEntries, outdatedRefusal, steadyRequests } from './lagging-servers.ts';
import { movingAnswers, twoLateCopies } from './last-answers.ts';
import { lateAnswer } from './late-answer.ts';
import { lateDeletion } from './late-deletion.ts';
import { confirmations, lateCommand, lateShard } from './late-messages.ts';
import { leftoverCopies, lostDeletion, patientDeletion } from './leftover-copies.ts';
import { longLeave } from './long-leave.ts';
import { patientClient, patientGroups, patientMaster } from './long-outages.ts';
import { longScenes, manyChanges } from './long-scenes.ts';
import { lostEntries } from './lost-entries.ts';
import { masterDetails } from './master-details.ts';
import { mixedChanges } from './mixed-changes.ts';
import { oldChange } from './old-change.ts';
import { oldCopy } from './old-copy.ts';
import { entryOfEarlierMove, overlappingConfirmations } from './overlapping-moves.ts';
import { partA } from './part-a.ts';
import { partAProperties } from './part-a-properties.ts';
import { partB } from './part-b.ts';
import { partC } from './part-c.ts';
import { partCProperties } from './part-c-properties.ts';
import { partD } from './part-d.ts';
import { partialConfirmation } from './partial-confirmation.ts';
import { quietLog } from './quiet-log.ts';
import {
  answersTravelOn,
  emptyAnswerMoves,
  repeatedPut,
  retryAmongMany,
} from './repeated-writes.ts';
import { confirmationFromNinth, dataOfNinthMove } from './two-digits.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  ...partAProperties,
  everyOrder,
  manyChanges,
  mixedChanges,
  quietLog,
  ...idleRequests,
  longLeave,
  oldChange,
  patientMaster,
  ...masterDetails,
  ...partB,
  everyCommand,
  lateCommand,
  steadyRequests,
  repeatedPut,
  lateAnswer,
  patientClient,
  doubledEntry,
  unusualKeys,
  retryAmongMany,
  longQueue,
  twoLateCopies,
  ...partC,
  ...partCProperties,
  ...longScenes,
  lateShard,
  outdatedRefusal,
  lateEntries,
  everyMove,
  ...anyDelivery,
  everyTimer,
  fullRestart,
  entryOfEarlierMove,
  ...anyStep,
  answersTravelOn,
  crossingMoves,
  dataOfNinthMove,
  unusualKeysMove,
  emptyAnswerMoves,
  largeShard,
  farBehind,
  ...idleMoves,
  lostEntries,
  patientGroups,
  ...movingAnswers,
  oldCopy,
  ...partD,
  ...confirmations,
  ...overlappingConfirmations,
  ...leftoverCopies,
  confirmationFromNinth,
  lateDeletion,
  lostDeletion,
  patientDeletion,
  partialConfirmation,
];
