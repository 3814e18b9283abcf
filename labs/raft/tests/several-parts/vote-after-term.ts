// Scenes of parts C and D: a server learns a term, votes in it later, and restarts. So the vote is the only change that it has to write.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { replicate } from '../entries.ts';
import {
  endFaults,
  holdRequest,
  msUntil,
  outwaitRefusals,
  stand,
  STANDING_MS,
  waitForMessage,
} from '../held-requests.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { restart } from '../leaderless.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';
import { connect } from '../reigns.ts';
import { stopClock } from '../stopped-clocks.ts';

/**
 * The ways in which the voter learns the term. It refuses the RequestVote, whose sender has a shorter log. With `disk`, it learns
 * the term from a reply, and restarts before it votes.
 */
const SOURCES = [
  'RequestVote',
  'RequestVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
  'disk',
] as const;
type Source = (typeof SOURCES)[number] | 'InstallSnapshot';

const reading = { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' };
const guide =
  'votedFor can change while currentTerm stays the same. Write and sync it with every vote, before you reply.';

/** Three candidates stand in one term, and the last one needs a majority of pre-votes without the other two and the voter. */
const SERVERS = 7;

export const aVoteAfterItsTerm = labTest<Raft>({
  id: 'C18',
  title: 'a vote survives a restart, also if the server knew the term before it voted',
  reading,
  guide,
  run: async (subject, { seed }) => {
    // The voter may begin a term of its own before a request arrives. Then the round shows nothing.
    for (const [round, source] of SOURCES.entries()) {
      await play(
        raftCluster(subject, { seed: seed + round, servers: SERVERS, invariants }),
        source,
      );
    }
  },
});

export const anOldVoteStaysBehind = labTest<Raft>({
  id: 'C19',
  title: 'the vote of an earlier term does not come back with a restart',
  reading,
  guide:
    'Clear votedFor before you write a later term, and write both in one record. In onStart, take votedFor from the last record, also if it is null.',
  run: async (subject, { seed }) => {
    // Not every round reaches the vote. With two rounds, 3 seeds of 20 missed the mistake.
    for (let round = 0; round < 6; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, servers: SERVERS, invariants });
      await play(cluster, 'disk', expectVote);
    }
  },
});

/** Fails if the voter has just refused a candidate with a newer log, in a term in which it has not voted. */
async function expectVote(cluster: RaftCluster, voter: NodeId, candidate: NodeId): Promise<void> {
  const own = actsOf(cluster, voter);
  const request = gotIn(own, 'RequestVote').at(-1);
  if (request?.from !== candidate || request.message.preVote) return;
  const { term } = request.message;
  const [reply] = sentIn(actsOf(cluster, voter, request.event), 'RequestVoteReply');
  const hasVoted = [
    ...sentIn(own, 'RequestVote'),
    ...sentIn(own, 'RequestVoteReply').filter(({ message }) => message.voteGranted),
  ].some(({ message }) => !message.preVote && message.term >= term);
  if (hasVoted || reply?.message.term !== term) return;
  const crash = own.acts.findLast(({ kind }) => kind === 'crashed');
  // A server may refuse all votes for a while after its start. Then it also refuses that of a later term.
  const [later = '', ...others] = except(cluster, voter, candidate);
  cluster.heal();
  await stand(cluster, later, others);
  await waitForMessage(cluster, { from: voter, to: later, kind: 'RequestVoteReply' }, HEARTBEAT_MS);
  cluster.expect(
    !sentIn(actsOf(cluster, voter, reply.event), 'RequestVoteReply').some(
      ({ message }) => message.voteGranted && !message.preVote && message.term > term,
    ),
    `${voter} learned term ${term}, gave no vote in it, and crashed (#${crash?.event}). After its restart it refuses ${candidate}, whose log is more up-to-date`,
    reply,
  );
}

export const aVoteAfterASnapshot = labTest<Raft>({
  id: 'D35',
  title: 'a vote survives a restart, also if the server learned the term from InstallSnapshot',
  reading,
  guide,
  run: (subject) => play(raftCluster(subject, { servers: SERVERS, invariants }), 'InstallSnapshot'),
});

/** @param judgeFirstVote if given, the scene ends with it when the first candidate's request has arrived */
async function play(
  cluster: RaftCluster,
  source: Source,
  judgeFirstVote?: typeof expectVote,
): Promise<void> {
  const voter = await agreeOn(cluster, put('x', 1));
  const [first = '', second = '', third = '', ...others] = except(cluster, voter);
  if (source === 'RequestVote') {
    connect(cluster, voter, [first, second]);
    await replicate(cluster, voter, put('x', 2), [first, second]);
    await cluster.runFor(HEARTBEAT_MS / 2);
  } else {
    // The voter misses a term and an entry.
    stopClock(cluster, voter);
    cutOff(cluster, voter);
    await agreeOn(cluster, put('x', 2), { by: except(cluster, voter) });
  }
  if (source === 'InstallSnapshot') await ask(cluster, third, { kind: 'take-snapshot' });
  // Only a leader gets an AppendEntriesReply, so for that source the voter keeps leading its old term.
  await restartStopped(
    cluster,
    source === 'AppendEntriesReply' ? except(cluster, voter) : cluster.nodes,
  );
  const firstMs = cluster.nowMs + 4 * STANDING_MS;
  const secondMs = firstMs + STANDING_MS;
  await stand(cluster, first, [second, third, ...others]);
  holdRequest(cluster, first, voter, firstMs);
  await stand(cluster, second, [third, ...others]);
  holdRequest(cluster, second, voter, secondMs);
  await stand(cluster, third, others);
  await tellTheTerm(cluster, source === 'disk' ? 'RequestVoteReply' : source, third, voter);
  if (source === 'disk') {
    await cluster.runFor(HEARTBEAT_MS);
    restart(cluster, voter);
    await outwaitRefusals(cluster, voter);
  }
  await cluster.runFor(msUntil(cluster, firstMs + HEARTBEAT_MS));
  if (judgeFirstVote !== undefined) return judgeFirstVote(cluster, voter, first);
  restart(cluster, voter);
  await outwaitRefusals(cluster, voter);
  await cluster.runFor(msUntil(cluster, secondMs + HEARTBEAT_MS));
  endFaults(cluster);
  await agreeOn(cluster, put('x', 3));
}

/** Restarts these servers. Afterwards all clocks stand still, all links work, and no message is under way. */
async function restartStopped(cluster: RaftCluster, servers: readonly NodeId[]): Promise<void> {
  scatter(cluster);
  for (const server of servers) cluster.resume(server);
  restart(cluster, ...servers);
  for (const server of servers) stopClock(cluster, server);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
}

/** The candidate has just sent its requests. The voter learns their term from it, and gives it no vote. */
async function tellTheTerm(
  cluster: RaftCluster,
  source: Exclude<Source, 'disk'>,
  candidate: NodeId,
  voter: NodeId,
): Promise<void> {
  const others = except(cluster, voter, candidate);
  const message = { from: candidate, to: voter, kind: source };
  for (const other of others) cluster.cutOneWay(voter, other);
  if (source === 'RequestVote') {
    holdRequest(cluster, candidate, voter, cluster.nowMs + ELECTION_TIMEOUT_MAX_MS);
    await outwaitRefusals(cluster, voter);
    return;
  }
  const isOfALeader = source === 'AppendEntries' || source === 'InstallSnapshot';
  // The voter gets no request. If the others get theirs, they elect the candidate.
  const links = (isOfALeader ? [voter] : [voter, ...others]).map((to): [NodeId, NodeId] => [
    candidate,
    to,
  ]);
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, forMs: 6, links });
  const sender = isOfALeader ? candidate : voter;
  await cluster.runFor(6);
  cluster.resume(sender);
  await waitForMessage(cluster, message, ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
  stopClock(cluster, sender);
  cluster.partition([voter], [candidate]);
  if (isOfALeader) await outwaitRefusals(cluster, voter);
}
