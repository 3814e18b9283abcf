// Part E1: PreVote and CheckQuorum (dissertation §4.2.3, §6.2, §9.6).

import {
  clusterProperty,
  crashes,
  labTest,
  type LabTest,
  linkFaults,
  oneWayCuts,
  partitions,
  requests,
  scene,
  shapedPartitions,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Raft } from '../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../given.ts';
import { Chronicle } from './chronicle.ts';
import { agreeOn, allFollowOne, askEverybody, leaderOf, propose } from './cluster-scenes.ts';
import { put } from './commands.ts';
import { whoHearsNobodyStands } from './election-timers.ts';
import { aHeardLeaderKeepsItsVotes } from './heard-leader.ts';
import { safetyInvariants } from './invariants.ts';
import { aLeaderWasCutOff, aLeaderWasReplaced, aVoteWasAskedForBesideALeader } from './needs.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from './raft-cluster.ts';
import { stopClock, untilItStands } from './stopped-clocks.ts';
import { askTwice } from './part-a/timer-scenes.ts';
import { askWithALongOldLog } from './part-e1/long-old-log.ts';
import { lastHeartbeat, firstActAsFollower } from './causes/evidence.ts';

/** Long enough for many elections, if a server wrongly stands for one. */
const LONG_MS = 10 * ELECTION_TIMEOUT_MAX_MS;

const invariants = [...safetyInvariants, aHeardLeaderKeepsItsVotes];

const aReturningServerDeposesNobody = labTest<Raft>({
  id: 'E1.1',
  title: 'a server that was cut off does not depose the leader when it comes back',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'Before it increments its term, a candidate asks with preVote: true, and the term that it would have, whether it would be ' +
    'elected. Only with a majority of such answers does it begin an election.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [gone = ''] = except(cluster, leader);
    cutOff(cluster, gone);
    await cluster.runFor(LONG_MS);
    cluster.heal();
    await cluster.runFor(LONG_MS);
    expectNoOtherElection(
      cluster,
      `${gone} came back after it was cut off from a leader that was well`,
    );
    await agreeOn(cluster, put('x', 2));
  },
});

const aServerThatCannotHearDeposesNobody = labTest<Raft>({
  id: 'E1.2',
  title: 'a server that cannot hear the leader, and can be heard, deposes nobody',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'A server that has heard of its leader within ELECTION_TIMEOUT_MIN_MS does not grant a vote, and does not take the term of ' +
    'the candidate. The leader itself is such a server.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [deaf = ''] = except(cluster, leader);
    cluster.cutOneWay(leader, deaf);
    await cluster.runFor(LONG_MS);
    await agreeOn(cluster, put('x', 2), { by: except(cluster, deaf) });
    cluster.heal();
    await cluster.runFor(LONG_MS);
    expectNoOtherElection(
      cluster,
      `${deaf} could not hear ${leader}, and four of five servers could`,
    );
  },
});

const aDeafLeaderStepsDown = labTest<Raft>({
  id: 'E1.3',
  title: 'a leader that is heard, and hears nobody, makes way',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'A leader keeps an election timer, too. When it fires, and no majority has answered since it fired last, the leader becomes ' +
    'a follower: its heartbeats stop, and the others can elect somebody.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const deaf = await agreeOn(cluster, put('x', 1));
    const rest = except(cluster, deaf);
    for (const server of rest) cluster.cutOneWay(server, deaf);
    await leaderOf(cluster, {
      among: rest,
      what: `${deaf}, which hears nobody, leads no longer, and one of the others is elected`,
    });
    await agreeOn(cluster, put('x', 2), { by: rest });
    cluster.heal();
    await agreeOn(cluster, put('x', 3));
  },
});

const aLeaderWithoutAMajoritySaysSo = labTest<Raft>({
  id: 'E1.4',
  title: 'a leader that has lost its majority sends its clients away',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    "When a leader steps down, it answers { kind: 'deposed' } to all whose commands wait, and from then on " +
    "{ kind: 'not-leader', leader: null }.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [beside = ''] = except(cluster, leader);
    cutOff(cluster, leader, beside);
    const waiting = propose(cluster, leader, put('x', 2));
    await cluster.runUntil(() => waiting.answered, {
      withinMs: LONG_MS,
      what: `${leader}, which can reach one of four others, gives up and answers the request for x ← 2`,
      cause: () => ({
        sentence: `${leader} has not answered ${waiting.id}, and sent its last AppendEntries at ${Math.round(lastHeartbeat(cluster, leader)?.atMs ?? 0)} ms`,
        at: firstActAsFollower(cluster, leader) ?? waiting,
        advice:
          "A leader steps down when no majority has answered for an election timeout. Then it answers every waiting command with { kind: 'deposed' }.",
      }),
    });
    cluster.expect(
      waiting.response?.kind === 'deposed',
      `${leader} answered ${JSON.stringify(waiting.response)} to x ← 2, which no majority has: it cannot know ` +
        "whether it will take effect, and says { kind: 'deposed' }",
      waiting,
    );
    const late = propose(cluster, leader, put('x', 3));
    await cluster.runFor(1);
    cluster.expect(
      late.response?.kind === 'not-leader',
      `${leader} has given up, and answers ${late.answered ? JSON.stringify(late.response) : 'nothing'} to another command`,
      late,
    );
  },
});

const leadersStay = clusterProperty<Raft>({
  id: 'E1.5',
  title: 'whatever is cut, nobody votes against a leader that it has just heard',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'Look at the last vote before the failure. When had that server last heard its leader, and which server asked it for its vote?',
  violates: 'a server that hears a leader grants no vote within the minimum election timeout',
  scene: scene<Raft>({
    nodes: { server: [3, 5] },
    network: { lossProbability: [0, 0.1], duplicateProbability: [0, 0.2], delayMs: [1, 20] },
    workload: requests<Raft>({
      to: 'server',
      request: fc.nat(99).map((value) => ({ kind: 'propose', command: put('x', value) })),
    }),
    operations: [1, 8],
    withinMs: 1300,
    faults: [
      oneWayCuts({ forMs: [200, 1500] }),
      oneWayCuts({ forMs: [200, 1500] }),
      shapedPartitions({ forMs: [200, 1000] }),
      partitions({ forMs: [200, 1000] }),
      linkFaults({ delayMs: [1, 200], forMs: [200, 1000] }),
      crashes({ forMs: [10, 500] }),
    ],
    maxFaults: 8,
  }),
  invariants,
  prepare: askEverybody,
  liveness: allFollowOne,
  check: async (cluster) => {
    await agreeOn(cluster, put('x', 'the end'));
  },
  needs: [aLeaderWasCutOff, aLeaderWasReplaced, aVoteWasAskedForBesideALeader],
});

const nobodyIsPromisedInVain = labTest<Raft>({
  id: 'E1.6',
  title: 'a server with an old log gets no pre-vote',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'Compare logs for a pre-vote as you do for a vote. Otherwise a server that cannot win begins one election after another.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [old = '', other = ''] = except(cluster, leader);
    cutOff(cluster, old);
    await agreeOn(cluster, put('x', 2), { by: [leader, other] });
    await cluster.runFor(HEARTBEAT_MS);
    cluster.crash(leader);
    // Both followers give up on the leader. Then the clock of the up-to-date one stops, so that only the other one
    // stands for election.
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node: other, frozen: true });
    // Messages that are under way are lost before the network heals.
    await cluster.runFor(10);
    cluster.heal();
    const fromMs = cluster.nowMs;
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    cluster.resume(other);
    const promise = cluster
      .sent(
        ({ node, to, message }) =>
          node === other && to === old && message.kind === 'RequestVoteReply',
      )
      .find(
        ({ atMs, message }) => atMs > fromMs && 'voteGranted' in message && message.voteGranted,
      );
    cluster.expect(
      promise === undefined,
      `${other} promised its vote to ${old}, which lacks x ← 2. In an election, it would have to refuse that vote`,
      promise,
    );
    const term = Chronicle.of(cluster).latestReign?.term ?? 0;
    const moved = cluster
      .sent(({ node, atMs }) => node === other && atMs > fromMs)
      .find(({ message }) => message.kind === 'RequestVoteReply' && message.term > term);
    cluster.expect(
      moved === undefined,
      `${old} only asked ${other} whether it would get its vote, and ${other} has gone over to a later term`,
      moved,
      'A pre-vote names a term that has not begun. Answer it without changing currentTerm or votedFor.',
    );
    await agreeOn(cluster, put('x', 3), { by: [old, other] });
    await askWithALongOldLog(raftCluster(subject, { invariants }));
  },
});

const aPromiseIsNoVote = labTest<Raft>({
  id: 'E1.7',
  title: 'granting a pre-vote does not reset the election timer',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'A pre-vote changes nothing where it is asked for, the election timer neither. Else one server that asks again and again, and cannot ' +
    'hear the answers, keeps all others from standing for election.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: [...invariants, whoHearsNobodyStands] });
    const leader = await agreeOn(cluster, put('x', 1));
    const [deaf = '', other = ''] = except(cluster, leader);
    cluster.crash(leader);
    cluster.cutOneWay(other, deaf);
    await cluster.runFor(2 * LONG_MS);
    cluster.heal();
    await agreeOn(cluster, put('x', 2), { by: [deaf, other] });
  },
});

const askingKeepsTheVote = labTest<Raft>({
  id: 'E1.8',
  title: 'a server that asks whether it would be elected remembers for whom it has voted',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'The Pre-Vote phase changes nothing where it begins, either: currentTerm and votedFor are as before, until a majority has said yes.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= 3; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants: safetyInvariants });
      await askTwice(cluster, async () => {
        // Now s3 receives nothing, and what it sends is lost. So it asks for pre-votes in vain.
        for (const other of ['s1', 's2']) cluster.cutOneWay('s3', other);
        cluster.cutOneWay('s1', 's3');
        cluster.resume('s3');
        await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
      });
      await agreeOn(cluster, put('x', round));
    }
  },
});

const aLateCallForVotes = labTest<Raft>({
  id: 'E1.9',
  title: 'a call for votes that comes late deposes no leader that is heard again',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'A server that has heard its leader within ELECTION_TIMEOUT_MIN_MS ignores RequestVote, its later term included. So look at that first, and ' +
    'at the term of the message after it.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [candidate = '', voter = ''] = except(cluster, leader);
    // The leader is silent until both others have given it up. Then only one of them stands for election.
    stopClock(cluster, leader);
    scatter(cluster);
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    stopClock(cluster, voter);
    // Messages that are under way are lost before the network heals.
    await cluster.runFor(10);
    cluster.heal();
    await untilItStands(cluster, candidate);
    // The network holds the candidate's RequestVote back. Meanwhile the voter hears its leader again, and the candidate
    // does not.
    const links: [NodeId, NodeId][] = [
      [candidate, voter],
      [candidate, leader],
    ];
    const forMs = 2 * HEARTBEAT_MS + 20;
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links, forMs });
    cluster.cutOneWay(leader, candidate);
    cluster.resume(leader);
    await cluster.runFor(HEARTBEAT_MS + 15);
    cluster.resume(voter);
    await cluster.runFor(LONG_MS);
    expectNoOtherElection(
      cluster,
      `${leader} led, ${voter} heard it, and both got a late call for votes from ${candidate}`,
    );
    cluster.heal();
    await agreeOn(cluster, put('x', 2));
  },
});

/** Fails if there was any election after the first one. */
function expectNoOtherElection(cluster: RaftCluster, what: string): void {
  const [, again] = cluster.outputs('elected');
  cluster.expect(
    again === undefined,
    `${what}, and then ${again?.node} was elected in term ${again?.data.term}`,
    again,
  );
}

export const partE1: readonly LabTest[] = [
  aReturningServerDeposesNobody,
  aServerThatCannotHearDeposesNobody,
  aDeafLeaderStepsDown,
  aLeaderWithoutAMajoritySaysSo,
  leadersStay,
  nobodyIsPromisedInVain,
  aPromiseIsNoVote,
  askingKeepsTheVote,
  aLateCallForVotes,
];
