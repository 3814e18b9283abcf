// Part D: the tests whose scenes by hand need the proposal of a command right after its request.

import type { LabTest } from '@netsplit/harness';
import { withBatchTimers } from '../batch-timers.ts';
import { interruptedMember } from '../several-parts/interrupted-saves.ts';
import { withMemberCauses } from './closer-causes.ts';

export const stepsOfD: readonly LabTest[] = withMemberCauses.map((test) =>
  test.id === 'D26' ? withBatchTimers(test) : test,
);
export const interruptedWithBatches: LabTest = withBatchTimers(interruptedMember);
