import type { LabTest } from '@netsplit/harness';
import { chainPlaces } from './chain-places.ts';
import { chainTimes } from './chain-times.ts';
import { changingMajorities } from './changing-majorities.ts';
import { competingWrites } from './competing-writes.ts';
import { crowds } from './crowds.ts';
import { earlierViews } from './earlier-views.ts';
import { everyRun } from './every-run.ts';
import { firstLease } from './first-lease.ts';
import { formerLeaders } from './former-leaders.ts';
import { idleClient } from './idle-client.ts';
import { lateAnswers } from './late-answers.ts';
import { latePing } from './late-ping.ts';
import { lateViews } from './late-views.ts';
import { longCuts } from './long-cuts.ts';
import { newBackups } from './new-backups.ts';
import { partA } from './part-a.ts';
import { partBProperties } from './part-b-properties.ts';
import { partB } from './part-b.ts';
import { partCProperties } from './part-c-properties.ts';
import { partC } from './part-c.ts';
import { partD } from './part-d.ts';
import { progress } from './progress.ts';
import { queuedReads } from './queued-reads.ts';
import { repeatedCommands } from './repeated-commands.ts';
import { secondServers } from './second-servers.ts';
import { repeatedRead, shortcuts } from './shortcuts.ts';
import { similarWrites } from './similar-writes.ts';
import { twoFailures } from './two-failures.ts';
import { twoNewcomers } from './two-newcomers.ts';
import { unconfirmedWrites } from './unconfirmed-writes.ts';
import { wholeLease } from './whole-lease.ts';
import { writeNumbers } from './write-numbers.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  ...everyRun.A,
  ...partB,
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
  ...partC,
  ...partCProperties,
  ...chainPlaces,
  ...chainTimes,
  ...progress.C,
  latePing,
  firstLease,
  ...unconfirmedWrites.C,
  ...repeatedCommands.C,
  ...formerLeaders.C,
  ...secondServers.C,
  wholeLease,
  twoNewcomers,
  ...longCuts.C,
  queuedReads.C,
  ...crowds.C,
  ...shortcuts.C,
  ...partD,
  ...competingWrites,
  ...progress.D,
  ...similarWrites,
  ...lateAnswers,
  ...writeNumbers,
  ...longCuts.D,
  queuedReads.D,
  ...crowds.D,
  ...changingMajorities,
];
