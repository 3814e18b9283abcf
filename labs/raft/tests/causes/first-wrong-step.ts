// Finds the first step of a run that breaks a rule of the handout. A test often notices such a step much later, by another rule.

import type { LabTest } from '@netsplit/harness';
import { replySteps, sessionSteps } from './client-steps.ts';
import { commitSteps } from './commit-steps.ts';
import { LateSyncs } from '../late-sync.ts';
import { LogSteps } from './log-steps.ts';
import { wrongConfiguration } from './membership-steps.ts';
import { heardLeaderSteps, preVoteSteps, unaskedElection } from './pre-vote-steps.ts';
import { needlessStepDown } from './quorum-steps.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { unconfirmedRead } from './read-steps.ts';
import { refusalSteps } from './refusal-steps.ts';
import { uncountedRemoval } from './removal-steps.ts';
import { sentIn, type StepCheck, stepsOf, type WrongStep } from './steps.ts';
import { termSteps } from './term-steps.ts';
import { timerSteps } from './timer-steps.ts';
import { transferSteps } from './transfer-steps.ts';

export type Scene = Pick<LabTest, 'id' | 'part'>;

export function firstWrongStep(cluster: RaftCluster, scene: Scene): WrongStep | undefined {
  const checks = checksOf(cluster, scene);
  const syncs = new LateSyncs();
  for (const step of stepsOf(cluster)) {
    // restartJournal leaves its deletions to the next sync, and no reply waits for them.
    for (const act of step.acts)
      if (act.kind !== 'wrote' || act.value !== undefined) syncs.see(act);
    // The checks take a reply for that of the request in the same event. A reply that waits for a sync is not.
    if (syncs.hasSeenOne) return undefined;
    for (const check of checks) {
      const found = check(step);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

function checksOf(cluster: RaftCluster, { id, part }: Scene): readonly StepCheck[] {
  switch (part) {
    case 'E1':
      // Code that lacks one rule of this part may pass the scenes of the other rules.
      return [
        preVoteSteps(cluster),
        needlessStepDown(cluster),
        ...(id === 'E1.1' || id === 'E1.2' ? [unaskedElection(cluster)] : []),
        ...(id === 'E1.2' || id === 'E1.9' ? [heardLeaderSteps()] : []),
      ];
    case 'E2':
      return [wrongConfiguration(cluster), uncountedRemoval(cluster)];
    case 'E3':
      return [transferSteps(cluster)];
    case 'F':
      return [sessionSteps(), replySteps(cluster)];
    case 'F2':
      return [sessionSteps(), unconfirmedRead(cluster)];
    default:
      // These checks do not know changes of members, transfers or clients.
      return [
        preVoteSteps(cluster),
        termSteps(cluster),
        ...(part === 'A' ? timerSteps(cluster) : []),
        ...(usesLogs(cluster) ? replicationChecks(cluster) : []),
      ];
  }
}

/** Code for part A alone may put any numbers into the fields for the log. */
function usesLogs(cluster: RaftCluster): boolean {
  return (
    sentIn(cluster, 'AppendEntries').some(({ message }) => message.entries.length > 0) ||
    sentIn(cluster, 'AppendEntriesReply').some(({ message }) => 'prevLogIndex' in message)
  );
}

function replicationChecks(cluster: RaftCluster): readonly StepCheck[] {
  const logs = new LogSteps(cluster);
  return [(step) => logs.check(step), commitSteps(cluster), refusalSteps(cluster)];
}
