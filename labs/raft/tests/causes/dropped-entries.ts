// Finds a leader that has deleted entries when it stepped down.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf } from './steps.ts';

/** A former leader names a shorter log than it has sent, and no other leader has reached it in between. */
export function droppedEntries(cluster: RaftCluster): Finding<Raft> | undefined {
  for (const node of cluster.nodes) {
    let sent: { readonly index: number; readonly event: number } | undefined;
    for (const at of actsOf(cluster, node).acts) {
      if (at.kind === 'delivered' && at.message.kind === 'AppendEntries') sent = undefined;
      if (at.kind !== 'sent') continue;
      const { message, event } = at;
      if (message.kind === 'AppendEntries' && message.entries.length > 0)
        sent = { index: message.prevLogIndex + message.entries.length, event };
      if (
        message.kind !== 'RequestVote' ||
        sent === undefined ||
        message.lastLogIndex >= sent.index
      )
        continue;
      return {
        sentence: `${node} sent entries up to index ${sent.index} (#${sent.event}), has heard no other leader since, and says that its log ends at index ${message.lastLogIndex}`,
        isWhole: true,
        at,
        advice:
          'A leader that steps down keeps its whole log: only a conflict with another leader deletes entries. RequestVote names lastIndex(log), committed or not.',
      };
    }
  }
  return undefined;
}
