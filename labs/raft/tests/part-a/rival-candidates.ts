// Scenes of part A in which a server has voted, and then other candidates of the same term ask it (§5.2).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { leaderOf } from '../cluster-scenes.ts';
import {
  endFaults,
  holdRequest,
  msUntil,
  outwaitRefusals,
  stand,
  STANDING_MS,
  waitForMessage,
} from '../held-requests.ts';
import { electionInvariants as invariants } from '../invariants.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { gotIn, sentIn } from '../causes/steps.ts';
import { stopClock } from '../stopped-clocks.ts';

const reading = { work: 'ongaro-ousterhout-2014', section: '§5.2' };

/** In A15, a leader's no-op entry hides a forgotten vote: the voter refuses the rival for its log. Here it cannot take that entry. */
const aVoteOutlivesAppendEntries = labTest<Raft>({
  id: 'A22',
  title: 'a voter or a candidate keeps its vote when it hears the new leader',
  reading,
  guide:
    'AppendEntries of your own term makes you a follower, and leaves votedFor as it is. Clear votedFor only when currentTerm grows.',
  run: async (subject, { seed }) => {
    // The voter may begin a term of its own before the rival's request arrives. Then the round shows nothing.
    for (let round = 1; round <= 2; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, servers: 5, invariants });
      const voter = 's5';
      stopClock(cluster, voter);
      cutOff(cluster, voter);
      const old = await leaderOf(cluster, { among: except(cluster, voter) });
      await cluster.runFor(2 * HEARTBEAT_MS);
      const [winner = '', rival = '', other = ''] = except(cluster, voter, old);
      for (const node of except(cluster, voter)) stopClock(cluster, node);
      cluster.heal();
      cutOff(cluster, old);
      await stand(cluster, rival, [winner, other, voter]);
      const askedMs = cluster.nowMs + 2 * STANDING_MS;
      holdRequest(cluster, rival, voter, askedMs);
      await stand(cluster, winner, [other, voter]);
      cluster.resume(winner);
      const heartbeat = { from: winner, to: voter, kind: 'AppendEntries' } as const;
      await waitForMessage(cluster, heartbeat, 2 * HEARTBEAT_MS);
      stopClock(cluster, winner);
      cluster.partition([voter], [winner, other]);
      await outwaitRefusals(cluster, voter);
      await cluster.runFor(msUntil(cluster, askedMs + HEARTBEAT_MS));
      endFaults(cluster);
      await leaderOf(cluster);
      await askALoser(raftCluster(subject, { seed: seed + round, servers: 5, invariants }));
    }
  },
});

/** The voter has voted for itself, and then hears the winner of that term. */
async function askALoser(cluster: RaftCluster): Promise<void> {
  const [winner, rival, voter] = ['s1', 's2', 's3'];
  const others = except(cluster, winner, rival, voter);
  for (const node of cluster.nodes) stopClock(cluster, node);
  await stand(cluster, voter, [winner, rival, ...others]);
  for (const to of except(cluster, voter)) cluster.cutOneWay(voter, to);
  await stand(cluster, rival, [winner, ...others]);
  const askedMs = cluster.nowMs + 2 * STANDING_MS;
  holdRequest(cluster, rival, voter, askedMs);
  await stand(cluster, winner, others);
  cluster.resume(winner);
  const heartbeat = { from: winner, to: voter, kind: 'AppendEntries' } as const;
  await waitForMessage(cluster, heartbeat, 2 * HEARTBEAT_MS);
  stopClock(cluster, winner);
  cluster.partition([voter], [winner]);
  await outwaitRefusals(cluster, voter);
  await cluster.runFor(msUntil(cluster, askedMs + HEARTBEAT_MS));
}

/** Each request comes before an election timer can fire that the one before it has set. */
const REQUESTS_APART_MS = ELECTION_TIMEOUT_MIN_MS - 10;

/** Allows for a server that checks its clock at intervals. */
const STANDS_WITHIN_MS = ELECTION_TIMEOUT_MAX_MS + 100;

const aRefusedVoteSetsNoTimer = labTest<Raft>({
  id: 'A23',
  title: 'a server that refuses a vote leaves its election timer alone',
  reading,
  guide:
    'Reset the election timer when you grant a vote, and not when you refuse one. Draw at most ELECTION_TIMEOUT_MAX_MS.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const [voter, candidates] = ['s5', ['s1', 's2', 's3']];
    for (const node of cluster.nodes) stopClock(cluster, node);
    const firstMs = candidates.length * STANDING_MS;
    for (const [at, candidate] of candidates.entries()) {
      await stand(cluster, candidate, except(cluster, ...candidates.slice(0, at + 1)));
      holdRequest(cluster, candidate, voter, firstMs + at * REQUESTS_APART_MS);
    }
    await cluster.runFor(msUntil(cluster, firstMs));
    cluster.resume(voter);
    await cluster.runFor(STANDS_WITHIN_MS + HEARTBEAT_MS);
    expectItStands(cluster, voter);
    endFaults(cluster);
    await leaderOf(cluster);
  },
});

function expectItStands(cluster: RaftCluster, voter: NodeId): void {
  const own = { acts: cluster.acts.filter(({ node }) => node === voter) };
  const replies = sentIn(own, 'RequestVoteReply').filter(({ message }) => !message.preVote);
  const vote = replies.findLast(({ message }) => message.voteGranted);
  if (vote === undefined || cluster.nowMs < vote.atMs + STANDS_WITHIN_MS) return;
  // A server may reset its timer when it meets a later term.
  const { term } = vote.message;
  if (gotIn(own, 'RequestVote').some(({ message }) => message.term > term)) return;
  const refusals = replies.filter(({ event }) => event > vote.event);
  if (refusals.length === 0) return;
  cluster.expect(
    sentIn(own, 'RequestVote').some(
      ({ event, atMs }) => event > vote.event && atMs <= vote.atMs + STANDS_WITHIN_MS,
    ),
    `${voter} voted for ${vote.to} (#${vote.event}), heard no leader, and did not stand for election within ${STANDS_WITHIN_MS} ms. ` +
      `In that time it only refused its vote to ${refusals.map(({ to, event }) => `${to} (#${event})`).join(' and ')}`,
    refusals.at(-1),
    'Reset the election timer when you grant a vote, and not when you refuse one. If your code does that, check that a follower’s timer runs after a vote, for at most ELECTION_TIMEOUT_MAX_MS.',
  );
}

export const rivalCandidates: readonly LabTest[] = [
  aVoteOutlivesAppendEntries,
  aRefusedVoteSetsNoTimer,
];
