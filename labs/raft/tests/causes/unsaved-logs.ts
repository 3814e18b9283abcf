// Explains a stall by a server's disk: the server no longer syncs, or a restart has shortened its log.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

export const overdueSync: Explainer<Raft> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const node of cluster.nodes) {
    const { acts } = actsOf(cluster, node);
    const end = acts.findLastIndex((act) => act.kind === 'synced' || act.kind === 'crashed');
    const at = acts.slice(end + 1).find((act) => act.kind === 'wrote');
    if (at === undefined || at.atMs > cluster.nowMs - ELECTION_TIMEOUT_MAX_MS) continue;
    const later = actsOf(cluster, node, at.event);
    if (gotIn(later, 'AppendEntries').length === 0) continue;
    if (sentIn(later, 'AppendEntriesReply').length > 0) continue;
    return {
      sentence: `${node} wrote to its disk (#${at.event}), and has neither synced nor replied to an AppendEntries since`,
      at,
      advice:
        'If replies wait for a sync on a timer, that timer must fire in every role. Do not cancel it when a leader steps down.',
    };
  }
  return undefined;
};

/** A server's first reply after a restart says that it lacks an entry which it had acknowledged and applied. */
export const shortenedLog: Explainer<Raft> = (cluster) => {
  for (const { node, event } of cluster.acts.filter(({ kind }) => kind === 'crashed')) {
    const replies = sentIn(actsOf(cluster, node), 'AppendEntriesReply');
    const at = replies.find((act) => act.event > event);
    if (at === undefined || at.message.success || at.message.conflictTerm) continue;
    const lacked = at.message.conflictIndex ?? Infinity;
    const applied = cluster
      .outputs('applied')
      .findLast((act) => act.node === node && act.event < event);
    if (applied === undefined || applied.data.index < lacked) continue;
    const { index } = applied.data;
    const ack = replies.find(({ message }) => message.success && message.matchIndex >= index);
    if (ack === undefined || ack.event > event) continue;
    return {
      sentence: `${node} acknowledged index ${index} (#${ack.event}), applied it, and crashed (#${event}). After the restart, its conflictIndex says that it lacks index ${lacked}`,
      isWhole: true,
      at,
      advice:
        'onStart must bring back every entry at its index. With a snapshot, delete only those records whose entries the log has discarded. If the log keeps entries that the snapshot covers, either keep them on the disk or begin the restarted log after the snapshot. If the log is right, check conflictIndex (D46).',
    };
  }
  return undefined;
};
