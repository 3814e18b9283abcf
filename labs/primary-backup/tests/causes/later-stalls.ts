// The later examples of part B. If a command stalls in one of them, the advice begins with the step at which it is stuck.

import type { LabTest, Violation } from '@netsplit/harness';
import { clocks } from '../part-b/clocks.ts';
import { copiedAnswers } from '../several-parts/copied-answers.ts';
import { crowds } from '../several-parts/crowds.ts';
import { deposedLeaders } from '../several-parts/deposed-leaders.ts';
import { eagerPrimary } from '../part-b/eager-primary.ts';
import { earlierLife } from '../part-b/earlier-life.ts';
import { earlierViews } from '../part-b/earlier-views.ts';
import { formerBackups } from '../part-b/former-backups.ts';
import { formerLeaders } from '../several-parts/former-leaders.ts';
import { idleClient } from '../part-b/idle-client.ts';
import { lateCopy } from '../several-parts/late-copy.ts';
import { lateViews } from '../part-b/late-views.ts';
import { lonelyServers, longCuts } from '../several-parts/long-cuts.ts';
import { manyServers } from '../several-parts/many-servers.ts';
import { missedWrites } from '../several-parts/missed-writes.ts';
import { newBackups } from '../part-b/new-backups.ts';
import { orderOfLives } from '../several-parts/order-of-lives.ts';
import { overtakenCopy } from '../part-b/overtaken-copy.ts';
import { busyServers } from '../several-parts/busy-servers.ts';
import { progress } from '../several-parts/progress.ts';
import { queuedReads } from '../several-parts/queued-reads.ts';
import { repeatedCommands } from '../several-parts/repeated-commands.ts';
import { restoredValue } from '../part-b/restored-value.ts';
import { secondServers } from '../several-parts/second-servers.ts';
import { repeatedRead, shortcuts } from '../several-parts/shortcuts.ts';
import { returningServers } from '../several-parts/state-transfer.ts';
import { similarNames } from '../several-parts/similar-names.ts';
import { singleOutputs } from '../several-parts/single-outputs.ts';
import { twoFailures } from '../part-b/two-failures.ts';
import { unconfirmedWrites } from '../several-parts/unconfirmed-writes.ts';
import { waitingWrites } from '../several-parts/waiting-writes.ts';
import type { Service } from '../service-types.ts';
import { explained, type Finding } from './explained.ts';
import { stuckCommand } from './stall-advice.ts';

/** Tests of load and of long waits. A command may be late there although no step is stuck. */
const ABOUT_TIME = ['B23', 'B24', 'B25', 'B35', 'B36', 'B37', 'B38', 'B60'];

/** Code that gets this far passes the first tests. So advice that would replace the guide of the scene is left out. */
function stuckStep(cluster: Service, violation: Violation, test: LabTest): Finding | undefined {
  const found = stuckCommand(cluster, violation, test);
  return typeof test.guide === 'string' && found?.advice.endsWith(test.guide) ? found : undefined;
}

export const laterExamplesOfB: readonly LabTest[] = [
  twoFailures,
  ...earlierViews,
  ...progress.B,
  idleClient,
  lateViews,
  ...unconfirmedWrites.B,
  ...repeatedCommands.B,
  ...formerLeaders.B,
  ...secondServers.B,
  ...longCuts.B,
  queuedReads.B,
  ...crowds.B,
  ...shortcuts.B,
  ...newBackups,
  repeatedRead,
  returningServers.B,
  formerBackups,
  busyServers.B,
  lonelyServers.B,
  waitingWrites.B,
  ...manyServers.B,
  clocks,
  ...eagerPrimary,
  earlierLife,
  missedWrites.B,
  copiedAnswers.B,
  deposedLeaders.B,
  orderOfLives.B,
  similarNames.B,
  singleOutputs.B,
  lateCopy.B,
  restoredValue,
  overtakenCopy,
].flatMap((test) => (ABOUT_TIME.includes(test.id) ? test : explained([test], stuckStep)));
