// Finds a leader that learns nothing from a refusal (§5.3, §7).

import type { RaftCluster } from '../raft-cluster.ts';
import { type Got, gotIn, sentIn, type StepCheck, type WrongStep } from './steps.ts';

/** A leader may repeat a message a few times before it acts on a refusal. */
const MOST_REPEATS = 20;

interface Refusal {
  readonly got: Got<'AppendEntriesReply'>;
  readonly index: number;
  repeats: number;
}

export function refusalSteps(cluster: RaftCluster): StepCheck {
  /** For each leader, follower and term: the first refusal that the leader has not acted on. */
  const open = new Map<string, Refusal>();
  return (step) => {
    for (const got of gotIn(step, 'AppendEntriesReply')) {
      const { from, message } = got;
      const link = `${from} ${message.term}`;
      if (message.success) open.delete(link);
      else if (message.prevLogIndex !== undefined && !open.has(link)) {
        open.set(link, { got, index: message.prevLogIndex, repeats: 0 });
      }
    }
    for (const { to, message } of sentIn(step, 'InstallSnapshot'))
      open.delete(`${to} ${message.term}`);
    for (const { to, message } of sentIn(step, 'AppendEntries')) {
      const link = `${to} ${message.term}`;
      const refusal = open.get(link);
      if (refusal === undefined) continue;
      if (message.prevLogIndex < refusal.index) open.delete(link);
      else if (++refusal.repeats >= MOST_REPEATS) return ignored(cluster, refusal);
    }
    return undefined;
  };
}

function ignored(cluster: RaftCluster, { got, index }: Refusal): WrongStep {
  const { node, from, event } = got;
  const sentence = `${node} learned that ${from} refuses prevLogIndex ${index}, and none of its next ${MOST_REPEATS} AppendEntries to ${from} begins earlier`;
  const snapshot = [...cluster.outputs('snapshot-taken'), ...cluster.outputs('snapshot-installed')]
    .filter((act) => act.node === node && act.event < event)
    .findLast(({ data }) => data.index >= index);
  const goBack =
    'After a refusal, move nextIndex back; prevLogIndex is nextIndex - 1. If matchIndex keeps nextIndex from going back, it is too high: it begins at 0 after each election, and grows only to the matchIndex that a reply names.';
  if (snapshot === undefined) return { sentence, at: got, advice: goBack };
  return {
    sentence: `${sentence}. Its snapshot covers that index (#${snapshot.event}), and it sent no InstallSnapshot`,
    at: got,
    advice: `Send InstallSnapshot when nextIndex is snapshotIndex or lower, and again if the follower still refuses. ${goBack}`,
  };
}
