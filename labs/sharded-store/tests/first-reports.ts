// More explainers for the tests that many mistakes fail first. They run after a test's own, and may replace its finding.

import { type Explainer, explainedTest, type LabTest } from '@netsplit/harness';
import type { ShardedStore } from '../contract.ts';
import { earlyHandover } from './causes/early-handover.ts';
import {
  appendedTwice,
  firstWrongAnswer,
  lateReply,
  performedAfterStop,
  performedWhileWaiting,
  refusalAsResult,
  resultLostInMove,
  resultOfAnotherClient,
  takenOverAgain,
} from './causes/first-wrong-answer.ts';
import { deletedWhenSent, onlyFirstShard, returnedShardDeleted } from './causes/misread-entry.ts';
import { skippedConfiguration } from './causes/skipped-configuration.ts';
import { copiesUnderWay, sharedNumbers, unansweredCopy } from './causes/taken-for-a-copy.ts';
import { vanishedValue } from './causes/vanished-value.ts';
import { writeTrail } from './causes/write-trail.ts';
import * as partB from './part-b/explained.ts';
import * as deliveries from './part-c/any-delivery.ts';
import * as moves from './part-c/every-move.ts';
import * as partC from './part-c/explained.ts';
import * as deletions from './part-d.ts';
import * as confirmations from './part-d/explained.ts';

/** The tests' own explainers name these causes more exactly. */
const KNOWN =
  /had sent the key|before any later message|It goes wrong earlier|Then the shard moved/;

function unlessKnown(explain: Explainer<ShardedStore>): Explainer<ShardedStore> {
  return (cluster, violation, test) =>
    KNOWN.test(violation.sentence) ? undefined : explain(cluster, violation, test);
}

/** The checker has seen a value too often. The trail shows what came between the two entries. */
const trailOfDouble: Explainer<ShardedStore> = (cluster, violation) =>
  violation.advice?.includes('more often than it was written') === true
    ? writeTrail(cluster, violation, violation.advice)
    : undefined;

const OF_MOVES = [firstWrongAnswer(performedWhileWaiting, resultLostInMove), earlyHandover];

const OF_SEARCHES = [
  firstWrongAnswer(
    lateReply,
    refusalAsResult,
    performedWhileWaiting,
    performedAfterStop,
    resultLostInMove,
    takenOverAgain,
    resultOfAnotherClient,
    appendedTwice,
  ),
  earlyHandover,
];

const EXPLAINERS: Readonly<Record<string, readonly Explainer<ShardedStore>[]>> = {
  B1: [sharedNumbers],
  B3: [unansweredCopy, copiesUnderWay],
  C1: [onlyFirstShard, vanishedValue],
  C3: [...OF_MOVES, skippedConfiguration],
  C4: OF_MOVES,
  C6: OF_MOVES,
  C7: OF_MOVES,
  C11: [trailOfDouble],
  C18: OF_SEARCHES,
  C19: OF_SEARCHES,
  D4: [deletedWhenSent],
  D5: [deletedWhenSent, returnedShardDeleted],
};

/** Other tests stay the same objects, so that an edit of this file does not record them again. */
function further(test: LabTest): LabTest {
  const explainers = EXPLAINERS[test.id];
  return explainers === undefined ? test : explainedTest(test, ...explainers.map(unlessKnown));
}

export const firstCommands = partB.firstCommands.map(further);
export const firstMoves = partC.firstMoves.map(further);
export const movesUnderLoad = partC.movesUnderLoad.map(further);
export const everyMove = further(moves.everyMove);
export const anyDelivery = deliveries.anyDelivery.map(further);
export const partD = deletions.partD.map(further);
export const lateConfirmations = confirmations.lateConfirmations.map(further);
