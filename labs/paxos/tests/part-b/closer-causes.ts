// Explanations for single tests of part B. Their advice replaces the general one.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import {
  asksOneReplica,
  forwardedWithoutClient,
  ignoredRequest,
  onlyOwnVotes,
} from '../causes/healthy-log.ts';
import { earlyClaim } from '../causes/early-claim.ts';
import { deletedWhileLacking } from '../causes/lacking-replica.ts';
import { slotLeftOpen } from '../causes/open-slot.ts';
import { ownSlotReused } from '../causes/own-slot-reused.ts';
import { ownVoteTaken } from '../causes/own-vote.ts';
import { raisedVote } from '../causes/raised-vote.ts';
import { namedSlotReused, unfilledHole } from '../causes/short-takeovers.ts';
import { deletedUnheard } from '../causes/unheard-replica.ts';
import { uninformedLeader } from '../causes/uninformed-leader.ts';
import { unrenewedVote } from '../causes/unrenewed-vote.ts';
import { leftInTheQueue } from '../causes/unsent-command.ts';
import { chosenSlotReused } from '../causes/used-slot.ts';
import { oldVoteSentAsChosen } from '../causes/wrong-news.ts';
import { withExplainedProperties } from './explained-properties.ts';
import { missedNoOp } from './missed-no-op.ts';

const CAUSES: Readonly<Record<string, readonly Explainer<ReplicatedLog>[]>> = {
  B1: [leftInTheQueue, asksOneReplica, onlyOwnVotes, forwardedWithoutClient],
  B2: [chosenSlotReused, deletedUnheard, deletedWhileLacking, earlyClaim, uninformedLeader],
  B3: [ownVoteTaken, earlyClaim, uninformedLeader],
  B4: [ignoredRequest],
  B5: [chosenSlotReused],
  B6: [chosenSlotReused],
  B10: [slotLeftOpen, ownSlotReused, earlyClaim],
  B11: [slotLeftOpen, earlyClaim, uninformedLeader],
  B15: [raisedVote, namedSlotReused, earlyClaim, uninformedLeader],
  B22: [deletedWhileLacking, earlyClaim, uninformedLeader],
  B27: [oldVoteSentAsChosen],
  B37: [earlyClaim],
  B42: [raisedVote, namedSlotReused, unrenewedVote],
  B49: [namedSlotReused],
  B60: [raisedVote],
};

export const withCloserCauses: readonly LabTest[] = withExplainedProperties.map((test) => {
  const causes = CAUSES[test.id];
  return causes === undefined ? test : explainedTest(test, ...causes);
});

export const explainedNoOp: LabTest = explainedTest(missedNoOp, unfilledHole);
