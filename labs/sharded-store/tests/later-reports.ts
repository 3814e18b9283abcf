// The last explainers of five tests. They run after all others, and may replace their finding.

import { type Explainer, explainedTest, type LabTest } from '@netsplit/harness';
import type { ShardedStore } from '../contract.ts';
import { futileConfirmation } from './causes/futile-confirmation.ts';
import {
  deafAfterLeaving,
  idleAfterRefusal,
  noLongerSent,
  passedOverRequest,
  sentToAThirdGroup,
} from './causes/lost-track.ts';
import { stuckAtShardlessGroup } from './causes/shardless-group.ts';
import { heldUpWrite, leftBehindShard, unreadChange } from './causes/too-early.ts';
import * as first from './first-reports.ts';
import * as long from './several-parts/long-scenes.ts';

const EXPLAINERS: Readonly<Record<string, readonly Explainer<ShardedStore>[]>> = {
  A10: [passedOverRequest, unreadChange, stuckAtShardlessGroup],
  C1: [idleAfterRefusal],
  C5: [sentToAThirdGroup, deafAfterLeaving, leftBehindShard],
  D1: [heldUpWrite],
  D3: [noLongerSent, futileConfirmation],
};

/** Other tests stay the same objects, so that an edit of this file does not record them again. */
function further(test: LabTest): LabTest {
  const explainers = EXPLAINERS[test.id];
  return explainers === undefined ? test : explainedTest(test, ...explainers);
}

export const manyChanges = further(long.manyChanges);
export const firstMoves = first.firstMoves.map(further);
export const partD = first.partD.map(further);
