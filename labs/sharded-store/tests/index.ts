import type { LabTest } from '@netsplit/harness';
import { anyDelivery } from './any-delivery.ts';
import { anyStep } from './any-step.ts';
import { everyCommand } from './every-command.ts';
import { everyMove } from './every-move.ts';
import { everyOrder } from './every-run.ts';
import { everyTimer } from './every-timer.ts';
import { fullRestart } from './full-restart.ts';
import { idleRequests } from './idle-requests.ts';
import { lateEntries, outdatedRefusal, steadyRequests } from './lagging-servers.ts';
import { confirmations, lateCommand, lateShard } from './late-messages.ts';
import { longScenes, manyChanges } from './long-scenes.ts';
import { mixedChanges } from './mixed-changes.ts';
import { entryOfEarlierMove, overlappingConfirmations } from './overlapping-moves.ts';
import { partA } from './part-a.ts';
import { partAProperties } from './part-a-properties.ts';
import { partB } from './part-b.ts';
import { partC } from './part-c.ts';
import { partCProperties } from './part-c-properties.ts';
import { partD } from './part-d.ts';
import { quietLog } from './quiet-log.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  ...partAProperties,
  everyOrder,
  manyChanges,
  mixedChanges,
  quietLog,
  ...idleRequests,
  ...partB,
  everyCommand,
  lateCommand,
  steadyRequests,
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
  ...partD,
  ...confirmations,
  ...overlappingConfirmations,
];
