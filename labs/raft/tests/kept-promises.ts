// Rules for what a server has said before a crash, and a step that makes it show what it still knows.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import { stateLosses } from './causes/evidence.ts';
import { safetyInvariants } from './invariants.ts';
import { restart } from './leaderless.ts';
import { nextSent } from './next-message.ts';
import { type RaftCluster, scatter } from './raft-cluster.ts';

const termsAreKept = invariant<Raft>(
  'a server keeps a term that it has named in a message',
  (report) => {
    const named = new Map<NodeId, { term: number; kind: string; event: number; crash?: number }>();
    return (act) => {
      const { node, event } = act;
      const before = named.get(node);
      if (act.kind === 'crashed' && before !== undefined) before.crash ??= event;
      if (act.kind !== 'sent' || !('term' in act.message)) return;
      const { kind, term } = act.message;
      if (kind === 'RequestVote' && before?.crash !== undefined && term <= before.term) {
        report(
          `${node} sent ${before.kind} in term ${before.term} (#${before.event}), and crashed (#${before.crash}). Its next election must have a later term, but it asks for votes for term ${term}`,
        );
      }
      if ('preVote' in act.message && act.message.preVote === true) return;
      if (term > (before?.term ?? 0)) named.set(node, { term, kind, event });
    };
  },
  {
    advice:
      'Write and sync currentTerm before a message names it, keep it with a snapshot, and read it in onStart. A request for votes names the next term.',
  },
);

/** The entries of a snapshot are committed, so no conflict can make the log shorter. */
const snapshotsAreKept = invariant<Raft>(
  'a server keeps a snapshot that it has acknowledged',
  (report, cluster) => {
    const replies = new Map<NodeId, { readonly index: number; readonly event: number }>();
    return (act) => {
      if (act.kind !== 'sent') return;
      const { node, event, message } = act;
      const reply = replies.get(node) ?? { index: 0, event };
      if (message.kind === 'InstallSnapshotReply' && message.matchIndex > reply.index)
        replies.set(node, { index: message.matchIndex, event });
      if (message.kind !== 'RequestVote' || !replies.has(node)) return;
      if (message.lastLogIndex >= reply.index) return;
      const { words } = stateLosses(cluster, node, reply.event, event);
      report(
        `${node} acknowledged a snapshot up to index ${reply.index} (#${reply.event}), and now says that its log ends at index ${message.lastLogIndex}${words}`,
      );
    };
  },
  {
    advice:
      'Write and sync a snapshot before you acknowledge it, and read it in onStart. RequestVote names lastIndex(log), which counts the entries of the snapshot, too.',
  },
);

export const promiseInvariants = [termsAreKept, snapshotsAreKept, ...safetyInvariants];

/** Restarts a server that hears nobody. Its next RequestVote shows the term and the log that it has found on its disk. */
export async function restartAlone(cluster: RaftCluster, server: NodeId): Promise<void> {
  scatter(cluster);
  restart(cluster, server);
  await nextSent(cluster, server, 'RequestVote', `${server}, which hears nobody, asks for votes`);
}
