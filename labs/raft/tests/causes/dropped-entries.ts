// Finds a leader that has deleted entries when it was elected, or when it stepped down.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, sentIn } from './steps.ts';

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

/** The latest leader keeps sending empty heartbeats that end before the log with which it was elected. */
export function entriesLostAtElection(cluster: RaftCluster): Finding<Raft> | undefined {
  const election = cluster.outputs('elected').at(-1);
  if (election === undefined) return undefined;
  const { node, event, data } = election;
  const request = sentIn(actsOf(cluster, node), 'RequestVote').findLast(
    ({ message }) => message.term === data.term,
  );
  const sent = sentIn(actsOf(cluster, node, event), 'AppendEntries');
  const [at, last] = [sent[0], sent.at(-1)];
  if (request === undefined || at === undefined || last === undefined) return undefined;
  const { lastLogIndex } = request.message;
  const isShort = sent.every(
    ({ message }) => message.entries.length === 0 && message.prevLogIndex < lastLogIndex,
  );
  if (!isShort || last.atMs - at.atMs < ELECTION_TIMEOUT_MAX_MS) return undefined;
  return {
    sentence: `It goes wrong at #${at.event}: ${node} was elected with a log that ends at index ${lastLogIndex} (#${request.event}). Since then it has sent no entry, and each of its heartbeats ends before that index`,
    at,
    advice:
      'A new leader keeps its whole log, committed or not: a leader never deletes an entry (Figure 3). nextIndex begins after its last entry.',
  };
}
