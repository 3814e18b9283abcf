// Explains elections that fail for ever because a term or a vote is not renewed (§5.2).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type WrongStep } from './steps.ts';

const RECENT_MS = 5 * ELECTION_TIMEOUT_MAX_MS;

/** A candidate may repeat its request, but only until its election timeout. */
export function endlessCandidacy(
  cluster: RaftCluster,
  candidates: readonly NodeId[],
): WrongStep | undefined {
  for (const server of candidates) {
    const requests = sentIn(actsOf(cluster, server), 'RequestVote').filter(
      ({ atMs, message }) => !message.preVote && atMs > cluster.nowMs - RECENT_MS,
    );
    const [first, at] = [requests[0], requests.at(-1)];
    if (first === undefined || at === undefined || first.message.term !== at.message.term) continue;
    const forMs = Math.round(at.atMs - first.atMs);
    if (forMs < 2 * ELECTION_TIMEOUT_MAX_MS) continue;
    return {
      sentence: `${server} asked for votes in term ${at.message.term} (#${first.event}), and ${forMs} ms later it still asks in that term`,
      at,
      advice:
        'A candidate whose election timer fires adds one to currentTerm, as a follower does. The votes of the old term are given, so nobody can win it any more.',
    };
  }
  return undefined;
}

/** Only in a run without entries, where no log is a reason to refuse. */
export function refusedFreeVote(cluster: RaftCluster): WrongStep | undefined {
  const hasEntries =
    sentIn(cluster, 'AppendEntries').some(({ message }) => message.entries.length > 0) ||
    sentIn(cluster, 'RequestVote').some(({ message }) => message.lastLogIndex > 0);
  if (hasEntries) return undefined;
  for (const at of sentIn(cluster, 'RequestVoteReply').toReversed()) {
    const { term, voteGranted, preVote } = at.message;
    if (at.atMs < cluster.nowMs - RECENT_MS) return undefined;
    if (voteGranted || preVote) continue;
    const own = actsOf(cluster, at.node);
    const request = gotIn(own, 'RequestVote').find(({ event }) => event === at.event);
    const votes = [
      ...sentIn(own, 'RequestVote'),
      ...sentIn(own, 'RequestVoteReply').filter(({ message }) => message.voteGranted),
    ].filter(({ message }) => !message.preVote);
    const isTaken = [...votes, ...gotIn(own, 'AppendEntries')].some(
      ({ message }) => message.term === term,
    );
    const old = votes.findLast(({ event }) => event < at.event);
    if (request?.message.term !== term || isTaken || old === undefined) continue;
    return {
      sentence: `${at.node} refused ${at.to} in term ${term}, in which it had not voted. Its last vote was in term ${old.message.term} (#${old.event})`,
      at,
      advice:
        'Clear votedFor whenever you take a later term: in every role, a follower too, and whichever message brings the term.',
    };
  }
  return undefined;
}
