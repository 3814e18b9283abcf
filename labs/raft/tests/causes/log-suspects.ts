// Advice for an act that does not fit its server's log. The handler has misread the log, or the log had gone wrong before:
// messages cannot tell which, so the advice names both.

import { stateLosses } from './evidence.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import type { WrongStep } from './steps.ts';

const SNAPSHOT =
  'A snapshot moves no entry: exactly the entries up to its index go, the log keeps the term of the entry at that index, and entryAt and termAt find the rest.';
const INSTALLATION =
  'After InstallSnapshot that term is lastIncludedTerm, and later entries stay only if your entry at that index had it. An entry that the snapshot covers is no conflict.';
const DISK =
  'Write and sync every change of the log before you reply, a deletion too, and repeat the changes in order in onStart.';
const STORING =
  'A follower stores each entry at its index, with the entry’s own term, before it acknowledges it, and deletes entries only from a conflict on. A leader sends the entries from prevLogIndex + 1 on.';

/**
 * @param step the act, with advice on its handler
 * @param conflict the last event in which the server had to replace entries
 */
export function withLogSuspects(
  cluster: RaftCluster,
  step: WrongStep,
  conflict?: number,
): WrongStep {
  const { at, advice: rule } = step;
  const { snapshot, crash, words } = stateLosses(cluster, at.node, 0, at.event);
  const sentence = step.sentence + words;
  const replacing =
    conflict === undefined
      ? undefined
      : `At #${conflict}, ${at.node} had to delete any conflicting entry and all after it, and then append those of the leader.`;
  // The plain case of the handler has passed part B, so a snapshot or a crash is the likelier cause.
  const likely = [
    snapshot && SNAPSHOT,
    hasReceivedSnapshot(cluster, at) ? INSTALLATION : undefined,
    crash && DISK,
    at.kind === 'output' ? replacing : undefined,
  ].filter((one) => one !== undefined);
  const advice =
    likely.length > 0
      ? `${likely.join(' ')} If the log is right, check the handler of #${at.event}. ${rule}`
      : `${rule} If your code does that, the log of ${at.node} went wrong earlier. ${replacing ?? STORING}`;
  return { sentence, at, advice };
}

function hasReceivedSnapshot(cluster: RaftCluster, at: RaftAct): boolean {
  return cluster
    .delivered(({ node, event }) => node === at.node && event <= at.event)
    .some(({ message }) => message.kind === 'InstallSnapshot');
}
