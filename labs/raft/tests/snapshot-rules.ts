// The rule for the term of a snapshot (§7).

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import { safetyInvariants } from './invariants.ts';

/**
 * A leader names the term of its snapshot in InstallSnapshot, and in an AppendEntries that begins right after the
 * snapshot. List this rule first: a wrong term breaks other rules in the same message, and their advice is about other
 * mistakes.
 */
export const snapshotsNameTheirTerm = invariant<Raft>(
  'the term of a snapshot is the term of its last entry',
  (report) => {
    const terms = new Map<number, number>();
    const snapshots = new Map<NodeId, { readonly index: number; readonly event: number }>();
    return (act) => {
      if (act.kind === 'output') {
        if (act.output === 'applied') terms.set(act.data.index, act.data.term);
        else if (act.output === 'snapshot-taken' || act.output === 'snapshot-installed') {
          snapshots.set(act.node, { index: act.data.index, event: act.event });
        }
      }
      if (act.kind !== 'sent') return;
      const { message, node } = act;
      if (message.kind === 'InstallSnapshot') {
        const { lastIncludedIndex, lastIncludedTerm } = message;
        const term = terms.get(lastIncludedIndex);
        if (term === undefined || term === lastIncludedTerm) return;
        report(
          `${node} sent a snapshot up to index ${lastIncludedIndex} with lastIncludedTerm ${lastIncludedTerm}, and the entry at that index has term ${term}`,
        );
      } else if (message.kind === 'AppendEntries') {
        const { prevLogIndex, prevLogTerm } = message;
        const snapshot = snapshots.get(node);
        if (snapshot?.index !== prevLogIndex) return;
        const term = terms.get(prevLogIndex);
        // A message of an earlier term may have waited for a sync while its sender installed the snapshot.
        if (term === undefined || term === prevLogTerm || message.term < term) return;
        report(
          `${node} has a snapshot up to index ${prevLogIndex} (#${snapshot.event}), and sent prevLogTerm ${prevLogTerm} for that index, whose entry has term ${term}`,
        );
      }
    };
  },
  {
    advice:
      'The term of a snapshot is termAt(log, lastApplied), read before you discard the log, or lastIncludedTerm if you received the snapshot. It may be earlier than currentTerm. Keep it with the snapshot, also on the disk, and send it as lastIncludedTerm and prevLogTerm.',
  },
);

/** The rules for a scene in which a follower may fall behind a snapshot. */
export const snapshotInvariants = [snapshotsNameTheirTerm, ...safetyInvariants];
