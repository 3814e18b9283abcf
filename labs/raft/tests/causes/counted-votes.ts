// Explains a leader that has counted votes of an election that was over.

import type { Finding, Violation } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { majority } from '../../given.ts';
import { type Election, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { stateLosses } from './evidence.ts';
import { actsOf, type Got, gotIn, sentIn } from './steps.ts';

type Found = Finding<Raft> | undefined;
type Votes = readonly Got<'RequestVoteReply'>[];

export function outdatedVotes(cluster: RaftCluster, violation: Violation): Found {
  const election = cluster.outputs('elected').find(({ event }) => event === violation.event);
  if (violation.kind !== 'invariant' || election === undefined) return undefined;
  const votes = gotIn(actsOf(cluster, election.node), 'RequestVoteReply').filter(
    ({ message }) => message.voteGranted && !message.preVote,
  );
  return countedAsFollower(cluster, election, votes) ?? ofEarlierTerms(cluster, election, votes);
}

function countedAsFollower(cluster: RaftCluster, { node, event }: Election, votes: Votes): Found {
  const { crash } = stateLosses(cluster, node, 0, event);
  const vote = votes.at(-1);
  if (crash === undefined || vote === undefined || vote.event < crash.event) return undefined;
  if (sentIn(actsOf(cluster, node, crash.event), 'RequestVote').length > 0) return undefined;
  return {
    sentence: `${node} has not asked for votes since its crash (#${crash.event}), and got a late vote of ${vote.from} (#${vote.event})`,
    advice:
      'Count a vote only while you are a candidate. A restarted server is a follower, although it has the term of its last election.',
  };
}

function ofEarlierTerms(cluster: RaftCluster, { node, data }: Election, votes: Votes): Found {
  const needed = majority(serversOf(cluster).length) - 1;
  const voters = new Set(
    votes.filter(({ message }) => message.term === data.term).map(({ from }) => from),
  );
  const earlier = votes.filter(
    ({ from, message }) => message.term < data.term && !voters.has(from),
  );
  const old = [...new Map(earlier.map((vote) => [vote.from, vote])).values()];
  if (voters.size >= needed || voters.size + old.length < needed) return undefined;
  const stood = sentIn(actsOf(cluster, node), 'RequestVote').find(
    ({ message }) => message.term === data.term && !message.preVote,
  );
  const step = old.some(({ event }) => event > (stood?.event ?? Infinity))
    ? 'Drop a reply whose term is not currentTerm.'
    : 'Begin each election with a new set of voters that has only yourself.';
  const named = old.map(
    ({ from, event, message }) => `${from} in term ${message.term} (#${event})`,
  );
  return {
    sentence: `It has a majority only with votes of earlier elections: ${named.join(', ')}`,
    advice: `${step} If your code does that, check the count: only granted votes, no pre-vote, each voter once, and majority(…) of all servers.`,
  };
}
