// Part B: the tests of the steps, of which some need the proposal of a command right after its request.

import type { LabTest } from '@netsplit/harness';
import { withBatchTimers } from '../batch-timers.ts';
import { withOtherRules } from './other-rules.ts';

const IDS = new Set(['B50', 'B64', 'B65', 'B67']);

export const stepsOfB: readonly LabTest[] = withOtherRules.map((test) =>
  IDS.has(test.id) ? withBatchTimers(test) : test,
);
