import type { LabTest } from '@netsplit/harness';
import { chainTimes } from './chain-times.ts';
import { changingMajorities } from './changing-majorities.ts';
import { competingWrites } from './competing-writes.ts';
import { crowds } from './crowds.ts';
import { earlierViews } from './earlier-views.ts';
import { everyRun } from './every-run.ts';
import { explainedA, explainedB, explainedC, explainedD } from './explained-examples.ts';
import { firstLease } from './first-lease.ts';
import { formerLeaders } from './former-leaders.ts';
import { idleClient } from './idle-client.ts';
import { lateAnswers } from './late-answers.ts';
import { latePing } from './late-ping.ts';
import { lateViews } from './late-views.ts';
import { longCuts } from './long-cuts.ts';
import { newBackups } from './new-backups.ts';
import { partBProperties } from './part-b-properties.ts';
import { partCProperties } from './part-c-properties.ts';
import { progress } from './progress.ts';
import { queuedReads } from './queued-reads.ts';
import { repeatedCommands } from './repeated-commands.ts';
import { secondServers } from './second-servers.ts';
import { repeatedRead, shortcuts } from './shortcuts.ts';
import { similarWrites } from './similar-writes.ts';
import { returningServers } from './state-transfer.ts';
import { twoFailures } from './two-failures.ts';
import { twoNewcomers } from './two-newcomers.ts';
import { unconfirmedWrites } from './unconfirmed-writes.ts';
import { wholeLease } from './whole-lease.ts';
import { writeNumbers } from './write-numbers.ts';
import { writerClocks } from './writer-clocks.ts';

export const tests: readonly LabTest[] = [
  ...explainedA,
  ...everyRun.A,
  ...explainedB,
  ...partBProperties,
  ...everyRun.B,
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
  ...explainedC,
  ...partCProperties,
  ...chainTimes,
  ...progress.C,
  latePing,
  firstLease,
  ...unconfirmedWrites.C,
  ...repeatedCommands.C,
  ...formerLeaders.C,
  wholeLease,
  twoNewcomers,
  ...longCuts.C,
  queuedReads.C,
  ...crowds.C,
  ...shortcuts.C,
  returningServers.C,
  ...explainedD,
  ...competingWrites,
  ...progress.D,
  ...similarWrites,
  ...lateAnswers,
  ...writeNumbers,
  ...longCuts.D,
  queuedReads.D,
  ...crowds.D,
  ...changingMajorities,
  writerClocks,
];
