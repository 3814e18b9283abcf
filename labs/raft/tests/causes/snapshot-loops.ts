// Explains a stall in which a leader and a follower do not get past a snapshot.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type WrongStep } from './steps.ts';

type Found = WrongStep | undefined;

/** A few copies are normal: a leader may send its snapshot again before the reply arrives. */
const ENDLESS_COPIES = 20;

export const snapshotLoop: Explainer<Raft> = (cluster, { kind, sentence }) => {
  if (kind !== 'stalled') return undefined;
  const step = uninstalled(cluster) ?? unanswered(cluster) ?? acknowledgedInVain(cluster);
  return (
    step && {
      ...step,
      sentence: `${sentence.split('. ')[0]}. It goes wrong at #${step.at.event}: ${step.sentence}`,
      isWhole: true,
    }
  );
};

/** A follower that acknowledges a snapshot, installs nothing, and then says that it lacks an entry of it. */
function uninstalled(cluster: RaftCluster): Found {
  for (const { node, event, message } of gotIn(cluster, 'InstallSnapshot')) {
    const { lastIncludedIndex: index } = message;
    const own = actsOf(cluster, node, event);
    const [at] = sentIn(own, 'InstallSnapshotReply');
    const refusal = sentIn(own, 'AppendEntriesReply').at(-1)?.message;
    if (at === undefined || at.message.matchIndex < index || refusal?.success !== false) continue;
    const isShort =
      refusal.conflictTerm === undefined && (refusal.conflictIndex ?? Infinity) <= index;
    const hasHadIt = cluster
      .outputs()
      .some((act) => act.node === node && 'index' in act.data && act.data.index >= index);
    if (!isShort || hasHadIt) continue;
    return {
      sentence: `${node} acknowledged a snapshot up to index ${index}, and has not said that it installed it. It still says that it lacks index ${refusal.conflictIndex}`,
      at,
      advice:
        'A snapshot is old news only if it ends at or before commitIndex. Install every other one, also if it brings only one entry.',
    };
  }
  return undefined;
}

/** A follower that gets snapshots until the end of the run, and replies to none. */
function unanswered(cluster: RaftCluster): Found {
  for (const node of cluster.nodes) {
    const own = actsOf(cluster, node);
    const copies = gotIn(own, 'InstallSnapshot');
    const [at] = copies;
    if (at === undefined || copies.length < ENDLESS_COPIES) continue;
    if (sentIn(own, 'InstallSnapshotReply').length > 0) continue;
    return {
      sentence: `${node} has got ${copies.length} snapshots, the first from ${at.from}, and has replied to none`,
      at,
      advice:
        'Handle InstallSnapshot like AppendEntries, also if its sender is not in your configuration: that configuration may be outdated. Always reply, with matchIndex.',
    };
  }
  return undefined;
}

/** A leader that still sends a snapshot which its follower has long acknowledged. */
export function acknowledgedInVain(cluster: RaftCluster): Found {
  const last = sentIn(cluster, 'InstallSnapshot').at(-1);
  if (last === undefined || last.atMs < cluster.nowMs - ELECTION_TIMEOUT_MAX_MS) return undefined;
  const { node, to } = last;
  const { term, lastIncludedIndex: index } = last.message;
  const reply = gotIn(actsOf(cluster, node), 'InstallSnapshotReply').find(
    ({ from, message }) => from === to && message.term === term && message.matchIndex >= index,
  );
  if (reply === undefined) return undefined;
  const since = actsOf(cluster, node, reply.event);
  const copies = sentIn(since, 'InstallSnapshot').filter((act) => act.to === to);
  const isRefused = gotIn(since, 'AppendEntriesReply').some(
    ({ from, message }) => from === to && !message.success,
  );
  const [at] = copies;
  if (at === undefined || copies.length < ENDLESS_COPIES || isRefused) return undefined;
  return {
    sentence: `${to} acknowledged the snapshot up to index ${index} (#${reply.event}), and ${node} has sent it ${copies.length} more snapshots since`,
    at,
    advice:
      'The reply to a snapshot raises matchIndex and nextIndex. Send a snapshot only if nextIndex is snapshotIndex or lower: the entry right after the snapshot goes by AppendEntries, with snapshotTerm as prevLogTerm.',
  };
}
