// Scenes of part E1: a pre-vote leaves the vote alone, and a server refuses votes for the whole of the least timeout.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { aHeardLeaderKeepsItsVotes } from '../heard-leader.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { except, type RaftAct, raftCluster } from '../raft-cluster.ts';
import { untilItStands } from '../stopped-clocks.ts';
import { hearStaleHeartbeats } from './stale-heartbeats.ts';

/** Long enough for another candidate to get the vote, and for the first one to ask again. */
const LATE_MS = 4 * ELECTION_TIMEOUT_MAX_MS;

const isVote = (act: RaftAct): boolean =>
  act.kind === 'sent' &&
  act.message.kind === 'RequestVoteReply' &&
  act.message.voteGranted &&
  !act.message.preVote;

const aPromiseIsNoVote = labTest<Raft>({
  id: 'E1.13',
  title: 'a server that grants a pre-vote keeps the vote of its present term',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'Answer a pre-vote without changing votedFor. It holds the vote of your present term, and the pre-vote is about a later one.',
  run: async (subject) => {
    // The rule of one vote a term is checked below, where the report can name the pre-vote.
    const cluster = raftCluster(subject);
    const [first, second, voter] = ['s1', 's2', 's3'];
    // A server may refuse votes for a while after its start.
    lose(cluster, {});
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    cluster.heal();
    lose(cluster, { from: voter, message: 'RequestVote' });
    lose(cluster, { from: first });
    lose(cluster, { to: first });
    // The pre-vote of the second candidate arrives in time, and its request for the vote is late.
    const slow = { message: 'RequestVote', from: second, to: voter, nth: 2 } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow, verdict: 'delay', byMs: LATE_MS });
    await untilItStands(cluster, second);
    const arrivesMs = cluster.nowMs + LATE_MS;
    cluster.heal();
    cluster.partition([first], [second]);
    lose(cluster, { from: voter, message: 'RequestVote' });
    lose(cluster, { to: second });
    lose(cluster, { message: 'AppendEntries' });
    await runUntilSeen(cluster, (act) => act.node === voter && isVote(act), {
      withinMs: LEADER_WITHIN_MS,
      what: `${voter}, which hears no leader, votes for ${first}`,
    });
    lose(cluster, { from: first });
    await cluster.runFor(Math.max(0, arrivesMs - cluster.nowMs) + HEARTBEAT_MS);
    const [vote, ...later] = cluster.sent((act) => act.node === voter && isVote(act));
    if (vote?.message.kind !== 'RequestVoteReply') return;
    const { term } = vote.message;
    const again = later.find(
      ({ to, message }) => to !== vote.to && 'term' in message && message.term === term,
    );
    cluster.expect(
      again === undefined,
      `${voter} voted for ${vote.to} in term ${term} (#${vote.event}), was asked for pre-votes by ${second}, and then voted for ${again?.to} in term ${term}, too`,
      again,
      'A server votes for one candidate a term. Check votedFor before you grant a vote, and do not change it for a pre-vote.',
    );
  },
});

const patientToTheEnd = labTest<Raft>({
  id: 'E1.14',
  title: 'a server refuses votes until just before ELECTION_TIMEOUT_MIN_MS is over',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'Refuse votes and pre-votes for the whole of ELECTION_TIMEOUT_MIN_MS after each message of your leader.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      invariants: [...contractInvariants, aHeardLeaderKeepsItsVotes],
    });
    const leader = await agreeOn(cluster, put('x', 1));
    const [rival = '', voter = ''] = except(cluster, leader);
    lose(cluster, { from: leader, to: rival });
    holdLink(cluster, rival, voter);
    await nextSent(cluster, rival, 'RequestVote', `${rival}, which hears nobody, asks for votes`);
    await nextSent(cluster, voter, 'AppendEntriesReply', `${voter} replies to a heartbeat`);
    lose(cluster, { from: leader });
    await cluster.runFor(ELECTION_TIMEOUT_MIN_MS - 10);
    // The held request arrives at once.
    cluster.heal();
    lose(cluster, { from: leader });
    await cluster.runFor(HEARTBEAT_MS);
    await hearStaleHeartbeats(raftCluster(subject, { invariants: contractInvariants }));
  },
});

export const promiseEffects: readonly LabTest[] = [aPromiseIsNoVote, patientToTheEnd];
