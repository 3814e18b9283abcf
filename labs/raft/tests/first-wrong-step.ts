// Finds the first step of a run that breaks a rule of Figure 2. A test often notices such a step much later, by another rule.

import { commitSteps } from './commit-steps.ts';
import { LateSyncs } from './late-sync.ts';
import { LogSteps } from './log-steps.ts';
import type { RaftCluster } from './raft-cluster.ts';
import { refusalSteps } from './refusal-steps.ts';
import { sentIn, type StepCheck, stepsOf, type WrongStep } from './steps.ts';
import { termSteps } from './term-steps.ts';
import { timerSteps } from './timer-steps.ts';

/** @param part the part of the test, from A to D: the checks do not know changes of members */
export function firstWrongStep(cluster: RaftCluster, part: string): WrongStep | undefined {
  const checks = [
    termSteps(cluster),
    ...(part === 'A' ? timerSteps(cluster) : []),
    ...(usesLogs(cluster) ? replicationChecks(cluster) : []),
  ];
  const syncs = new LateSyncs();
  for (const step of stepsOf(cluster)) {
    for (const act of step.acts) syncs.see(act);
    // The checks take a reply for that of the request in the same event. A reply that waits for a sync is not.
    if (syncs.hasSeenOne) return undefined;
    for (const check of checks) {
      const found = check(step);
      if (found !== undefined) return found;
    }
  }
  return undefined;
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
