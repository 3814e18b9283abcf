// Scenes of part E1 in which a candidate and its only voter are in different terms. A request for a pre-vote changes no term,
// so only a refusal can tell a candidate of an earlier term which term to ask for.

import { labTest, type StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { noElection } from '../causes/election-causes.ts';
import { ignoredPreVote } from '../causes/ignored-pre-votes.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

export const aCandidateOfAnEarlierTerm = labTest<Raft>({
  id: 'E1.17',
  title: 'the server with the longest log learns a later term from a refused pre-vote',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'First make E1.3 and E1.12 pass. A refused pre-vote has the currentTerm of the voter. If that term is later than yours, take it.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [winner = '', voter = ''] = except(cluster, old);
    const latestTerm = (): number => Chronicle.of(cluster).latestReign?.term ?? 0;
    const oldTerm = latestTerm();
    cutOff(cluster, old);
    propose(cluster, old, put('x', 2));
    // The voter's term grows. It hears no leader, so its log stays as it is.
    lose(cluster, { from: voter, message: 'RequestVote' });
    lose(cluster, { message: 'AppendEntries' });
    // The old leader has time to step down. As a leader, it would learn the term from the reply to a heartbeat.
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    await cluster.runUntil(() => latestTerm() >= oldTerm + 2, {
      withinMs: LEADER_WITHIN_MS,
      what: `${winner}, whose heartbeats are lost, is elected, steps down and is elected again`,
    });
    cluster.heal();
    cutOff(cluster, winner);
    const since = cluster.eventCount;
    await cluster.runUntil(() => [old, voter].includes(latestLeader(cluster) ?? ''), {
      withinMs: LEADER_WITHIN_MS,
      what: `${old}, which has a longer log and an earlier term than ${voter}, is elected`,
      cause: () =>
        ignoredPreVote(cluster) ??
        unlearnedTerm(cluster, old, voter, since) ??
        noElection(cluster, [old]),
    });
    await askAVoterOfAnEarlierTerm(raftCluster(subject, { invariants }));
  },
});

/** The voter has missed a term. Its own requests are lost, so no refusal tells it that term. */
async function askAVoterOfAnEarlierTerm(cluster: RaftCluster): Promise<void> {
  await cluster.runFor(1);
  cluster.crash('s3');
  const leader = await agreeOn(cluster, put('x', 1), { by: ['s1', 's2'] });
  const [candidate = ''] = except(cluster, leader, 's3');
  cluster.crash(leader);
  // The last heartbeats do not reach s3.
  await cluster.runFor(10);
  lose(cluster, { from: 's3', message: 'RequestVote' });
  cluster.restart('s3');
  await cluster.runUntil(() => latestLeader(cluster) === candidate, {
    withinMs: LEADER_WITHIN_MS,
    what: `s3, which has missed a term and has an empty log, elects ${candidate}`,
    cause: () => refusedLaterTerm(cluster, 's3') ?? noElection(cluster, [candidate]),
  });
}

/** A voter that still refuses a pre-vote for a term after its next one. */
function refusedLaterTerm(cluster: RaftCluster, voter: NodeId): StallCause<Raft> | undefined {
  const own = actsOf(cluster, voter);
  const at = sentIn(own, 'RequestVoteReply').at(-1);
  const question = gotIn(own, 'RequestVote').at(-1)?.message;
  if (at === undefined || at.message.voteGranted || question?.preVote !== true) return undefined;
  if (question.term <= at.message.term + 1) return undefined;
  return {
    sentence: `${voter} is in term ${at.message.term}, has heard no leader, and refused a pre-vote for term ${question.term}`,
    at,
    advice:
      'Answer a pre-vote as you would answer the real request. Its term may be any later one, and not only currentTerm + 1.',
  };
}

/** A server that asks for the same term until the end: it does not take the term of a refusal. */
function unlearnedTerm(
  cluster: RaftCluster,
  asker: NodeId,
  voter: NodeId,
  since: number,
): StallCause<Raft> | undefined {
  const questions = gotIn(actsOf(cluster, voter, since), 'RequestVote');
  const [first, last] = [questions[0], questions.at(-1)];
  if (first === undefined || first === last || !first.message.preVote) return undefined;
  const { term } = first.message;
  if (last?.message.term !== term) return undefined;
  const asked = `${asker} has asked ${questions.length} times for a pre-vote for term ${term}`;
  const refusal = gotIn(actsOf(cluster, asker, since), 'RequestVoteReply').find(
    ({ message }) => !message.voteGranted && message.term >= term,
  );
  return (
    refusal && {
      sentence: `${asked}, although ${voter} refused it with term ${refusal.message.term}`,
      at: refusal,
      advice:
        'Only a granted pre-vote names a term that has not begun. A refusal has the currentTerm of the voter: take that term if it is later than yours.',
    }
  );
}
