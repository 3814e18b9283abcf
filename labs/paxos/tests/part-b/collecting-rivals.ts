// Part B: the tests of further rules that need the proposal of a command right after its request.

import type { LabTest } from '@netsplit/harness';
import { withBatchTimers } from '../batch-timers.ts';
import { heldMessages } from './held-messages.ts';
import { impliedPromises } from './implied-promises.ts';
import { longerLog } from './longer-log.ts';
import { outdated } from './outdated.ts';

export const heldWithBatches: readonly LabTest[] = heldMessages.map(withBatchTimers);
export const impliedWithBatches: LabTest = withBatchTimers(impliedPromises);
export const longerWithBatches: LabTest = withBatchTimers(longerLog);
export const outdatedWithBatches: LabTest = withBatchTimers(outdated);
