import type { LabTest } from '@netsplit/harness';
import { messagesDoNotProlongAStay } from './busy-holder.ts';
import { nothingDueIsHeldBack } from './held-back.ts';
import { hybridLimits } from './hybrid-limits.ts';
import { everyMessageMovesTheClock } from './indirect-requests.ts';
import { lateMarker } from './late-marker.ts';
import {
  aBroadcastDoesNotWaitForLaterOnes,
  aRequestDoesNotWaitForLaterOnes,
} from './later-stamps.ts';
import { linkBookkeeping } from './link-bookkeeping.ts';
import { tiesOfBroadcasts, tiesOfRequests } from './many-names.ts';
import { twelveProcessesAgree } from './many-processes.ts';
import { businessGoesOn } from './open-bank.ts';
import { partA } from './part-a.ts';
import { partB } from './part-b.ts';
import { partC } from './part-c.ts';
import { partD } from './part-d.ts';
import { partE } from './part-e.ts';
import { partF } from './part-f.ts';
import { partG } from './part-g.ts';
import { aSnapshotMayHaveAnyName } from './snapshot-names.ts';
import { waitingForCauses, waitingForTheirTurn } from './waiting-broadcasts.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  twelveProcessesAgree,
  ...partB,
  ...linkBookkeeping,
  ...partC,
  everyMessageMovesTheClock,
  messagesDoNotProlongAStay,
  aRequestDoesNotWaitForLaterOnes,
  ...tiesOfRequests,
  ...partD,
  ...waitingForCauses,
  nothingDueIsHeldBack,
  ...partE,
  ...waitingForTheirTurn,
  aBroadcastDoesNotWaitForLaterOnes,
  ...tiesOfBroadcasts,
  ...partF,
  ...hybridLimits,
  ...partG,
  aSnapshotMayHaveAnyName,
  businessGoesOn,
  ...lateMarker,
];
