// Finds a snapshot that has the wrong term for its last index.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { sentIn } from './steps.ts';

/** A follower's refusal names a wrong term for the last index of its own snapshot. */
export function changedSnapshotTerm(cluster: RaftCluster): Finding<Raft> | undefined {
  // A failed run may have very many refusals, so the outer loop goes over the few snapshots.
  const replies = sentIn(cluster, 'AppendEntriesReply');
  for (const taken of cluster.outputs('snapshot-taken')) {
    const { index } = taken.data;
    const at = replies.find(
      ({ node, event, message }) =>
        node === taken.node &&
        event > taken.event &&
        !message.success &&
        message.prevLogIndex === index,
    );
    if (at === undefined || at.message.success) continue;
    const { conflictTerm } = at.message;
    const term = sentIn(cluster, 'AppendEntries').find(
      ({ message }) => message.term === at.message.term && message.prevLogIndex === index,
    )?.message.prevLogTerm;
    const applied = cluster.outputs('applied').find(({ data }) => data.index === index);
    if (term === undefined || term !== applied?.data.term) continue;
    if (conflictTerm === undefined || conflictTerm === term) continue;
    return {
      sentence: `${at.node} took a snapshot up to index ${index} (#${taken.event}), whose entry has term ${term}. Now it refuses that index with conflictTerm ${conflictTerm}`,
      isWhole: true,
      at,
      advice:
        'The term of a snapshot is termAt(log, lastApplied), also if the last snapshot ends there already. Store it with the snapshot, and read it back in onStart: it may be earlier than currentTerm.',
    };
  }
  return undefined;
}
