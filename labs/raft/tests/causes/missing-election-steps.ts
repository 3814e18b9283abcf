// Finds the step of part A that is left out, in a run that stalls without a working leader.

import type { NodeId } from '@netsplit/simulator';
import { majority, type RequestVote } from '../../given.ts';
import { type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type WrongStep } from './steps.ts';

type Found = WrongStep | undefined;

export function missingElectionStep(cluster: RaftCluster): Found {
  const [election] = cluster.outputs('elected');
  if (election === undefined) return unansweredCandidate(cluster) ?? unusedMajority(cluster);
  if (sentIn(cluster, 'AppendEntries').length > 0 || serversOf(cluster).length === 1)
    return restartWithoutTimer(cluster);
  return {
    sentence: `${election.node} was elected in term ${election.data.term}, and has sent no AppendEntries`,
    at: election,
    advice: 'A new leader sends AppendEntries to all others at once, and then every HEARTBEAT_MS.',
  };
}

function restartWithoutTimer(cluster: RaftCluster): Found {
  const servers = serversOf(cluster);
  if (cluster.pending().some(({ kind }) => kind === 'timer')) return undefined;
  const lastElection = cluster.outputs('elected').at(-1)?.event ?? 0;
  const at = cluster.acts.findLast(
    ({ kind, node }) => (kind === 'started' || kind === 'crashed') && servers.includes(node),
  );
  if (at?.kind !== 'started' || at.event <= lastElection) return undefined;
  if (sentIn(actsOf(cluster, at.node, at.event), 'RequestVote').length > 0) return undefined;
  return {
    sentence: `${at.node} restarted, and has no timer. It has not asked for votes since`,
    at,
    advice:
      'A crash clears all timers. A server restarts as a follower: set the election timer in onStart, whatever you find on the disk.',
  };
}

function unansweredCandidate(cluster: RaftCluster): Found {
  const [at] = gotIn(cluster, 'RequestVote');
  if (at === undefined || sentIn(cluster, 'RequestVoteReply').length > 0) return undefined;
  return {
    sentence: `${at.node} got RequestVote from ${at.from}, and no server has ever sent a RequestVoteReply`,
    at,
    advice:
      'In onMessage, answer each RequestVote with a RequestVoteReply. Grant your vote to one candidate a term.',
  };
}

/** A candidate that gets a majority after the last election, before it hears of a leader or a later term, or asks again. */
export function unusedMajority(cluster: RaftCluster): Found {
  const lastElection = cluster.outputs('elected').at(-1)?.event ?? -1;
  const acts = cluster.acts.filter(({ event }) => event > lastElection);
  const needed = majority(serversOf(cluster).length);
  const hasRealElections = sentIn({ acts }, 'RequestVote').some(({ message }) => !message.preVote);
  const elections = new Map<NodeId, { request: RequestVote; voters: Set<NodeId> }>();
  for (const act of acts) {
    const { node } = act;
    if (act.kind === 'crashed') elections.delete(node);
    if (act.kind === 'sent' && act.message.kind === 'RequestVote') {
      elections.set(node, { request: act.message, voters: new Set([node]) });
    }
    const election = elections.get(node);
    if (act.kind !== 'delivered' || !('term' in act.message) || election === undefined) continue;
    const { message } = act;
    const { request, voters } = election;
    if (message.term > request.term || message.kind === 'AppendEntries') elections.delete(node);
    if (message.kind !== 'RequestVoteReply' || !message.voteGranted) continue;
    if (message.term !== request.term || message.preVote !== request.preVote) continue;
    if (voters.add(act.from).size < needed || (request.preVote && hasRealElections)) continue;
    const votes = `of ${[...voters].join(' and ')} for term ${request.term}, a majority of ${serversOf(cluster).length}`;
    return request.preVote
      ? {
          sentence: `${node} had the pre-votes ${votes}, and began no election`,
          at: act,
          advice:
            'A granted pre-vote has the term of the question, currentTerm + 1: count it, and do not take that term. With a majority, your own among them, begin the real election.',
        }
      : {
          sentence: `${node} had the votes ${votes}, and did not say that it is elected`,
          at: act,
          advice:
            "A candidate counts its own vote and each granted vote of its term, and stays a candidate when a message of that term is no AppendEntries. With majority(…) of all servers it becomes leader, and calls output('elected', …).",
        };
  }
  return undefined;
}
