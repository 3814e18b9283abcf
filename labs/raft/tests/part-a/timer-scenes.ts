// Scenes of part A about the election timer: which events reset it, and which do not (§5.2).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { whoHearsNobodyStands, whoHearsOrVotesWaits } from '../election-timers.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { runUntilSeen } from '../entries.ts';
import { electionInvariants } from '../invariants.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';
import { refuseAfterTheVotes, refuseBeforeTheVotes } from './refused-winner.ts';

const invariants = [...electionInvariants, whoHearsOrVotesWaits, whoHearsNobodyStands];

const theLoserFollows = labTest<Raft>({
  id: 'A12',
  title: 'of two candidates in one term, the loser follows the winner, and does not stop it',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'AppendEntries of your own term comes from the winner of that term. Become its follower and reset the election timer, even if you are a candidate or voted for another server. Refuse only an earlier term.',
  run: async (subject, { seed }) => {
    const cluster = raftCluster(subject, { servers: 5, invariants: electionInvariants });
    const [winner, loser] = ['s1', 's2'];
    const voters = ['s3', 's4', 's5'];
    // Only one clock runs at a time, and the network holds RequestVote back. So both servers stand in the same term.
    for (const node of [loser, ...voters]) stopClock(cluster, node);
    await untilItStands(cluster, winner, [loser, ...voters]);
    hold(cluster, winner);
    stopClock(cluster, winner);
    cluster.resume(loser);
    await untilItStands(cluster, loser);
    hold(cluster, loser);
    await cluster.runFor(10);
    for (const node of cluster.nodes) cluster.resume(node);
    cluster.heal();
    const leader = await leaderOf(cluster);
    await cluster.runFor(4 * HEARTBEAT_MS);
    const elections = cluster.outputs('elected').length;
    const fromMs = cluster.nowMs;
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    const restless = cluster
      .sent(({ message }) => message.kind === 'RequestVote')
      .find(({ atMs }) => atMs > fromMs);
    const heard = cluster
      .delivered(
        ({ node, event, message }) =>
          node === restless?.node && event < restless.event && message.kind === 'AppendEntries',
      )
      .at(-1);
    cluster.expect(
      restless === undefined && cluster.outputs('elected').length === elections,
      `${restless?.node} lost the election and gets the AppendEntries of the winner ${leader}${heard === undefined ? '' : ` (#${heard.event})`}, but stands for election again`,
      restless,
    );
    // The two may stand in different terms. Then the round shows nothing.
    for (let round = 0; round < 4; round++) {
      const spec = { seed: seed + round, servers: 5, invariants: electionInvariants };
      await refuseBeforeTheVotes(raftCluster(subject, spec));
      await refuseAfterTheVotes(raftCluster(subject, spec));
    }
  },
});

const oldNewsKeepsNobodyQuiet = labTest<Raft>({
  id: 'A13',
  title: 'heartbeats of a term that is over keep nobody from standing for election',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'Three things set the election timer anew: AppendEntries of the leader of your term, a vote that you give, and a candidacy of ' +
    'your own. Whatever else arrives leaves it alone.',
  run: async (subject, { seed }) => {
    for (let round = 0; round < 3; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, servers: 5, invariants });
      const old = await leaderOf(cluster);
      const rest = except(cluster, old);
      const fromMs = cluster.nowMs;
      // The heartbeats of the old leader take a second, each a little longer than the last. No message reaches that leader.
      for (const to of rest) {
        for (let nth = 1; nth <= 12; nth++) {
          const slow = { message: 'AppendEntries', from: old, to, verdict: 'delay' } as const;
          const byMs = LATE_MS + nth * HEARTBEAT_MS;
          cluster.inject({ kind: 'rule', atMs: fromMs, ...slow, nth, byMs });
        }
        cluster.cutOneWay(to, old);
        const links: [NodeId, NodeId][] = [[old, to]];
        cluster.inject({ kind: 'cut', atMs: fromMs + 12 * HEARTBEAT_MS, links });
      }
      const next = await leaderOf(cluster, { among: rest });
      // If the election took longer than the heartbeats, this round shows nothing.
      if (cluster.nowMs > fromMs + LATE_MS) continue;
      await cluster.runFor(fromMs + LATE_MS - cluster.nowMs);
      cluster.heal();
      cutOff(cluster, next);
      for (const server of rest) cluster.cutOneWay(server, old);
      await leaderOf(cluster, { among: except(cluster, old, next) });
    }
  },
});

/** Delay of the old heartbeats. The other servers elect a leader meanwhile. */
const LATE_MS = 950;

const aDeposedLeaderStands = labTest<Raft>({
  id: 'A14',
  title: 'a leader that hears of a later term, and of no leader in it, stands for election',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.1' },
  guide:
    'A leader that meets a later term becomes a follower, and a follower has an election timer. If yours has none while it leads, set ' +
    'it where it steps down.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await leaderOf(cluster);
    cutOff(cluster, old);
    const next = await leaderOf(cluster, { among: except(cluster, old) });
    const [third = ''] = except(cluster, old, next);
    cluster.heal();
    cutOff(cluster, next);
    // The old leader learns the later term from a reply to its heartbeats, and from no other message.
    const asks = { message: 'RequestVote', from: third, to: old, verdict: 'drop' } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...asks });
    await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
    cluster.heal();
    await leaderOf(cluster);
  },
});

const aVoteIsForTheWholeTerm = labTest<Raft>({
  id: 'A15',
  title: 'a vote is for the whole term, also when its candidate has won and is gone',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'votedFor is cleared when currentTerm grows, and at no other time: not when a leader is heard, and not when your own election ' +
    'timer fires.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= 3; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants: electionInvariants });
      await askTwice(cluster, async () => {
        await runUntilSeen(
          cluster,
          (act) =>
            act.kind === 'delivered' && act.node === 's3' && act.message.kind === 'AppendEntries',
          { withinMs: 1000, what: 's1, for which s3 has voted, is elected, and s3 hears of it' },
        );
      });
      await leaderOf(cluster);
    }
  },
});

const anOldLeaderIsRefused = labTest<Raft>({
  id: 'A16',
  title: 'a candidate refuses the leader of an earlier term',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'A candidate follows any server that sends AppendEntries of its own term, or of a later one. Compare terms before you look at what you are: ' +
    'what is of an earlier term is refused by everybody.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: electionInvariants });
    const old = await leaderOf(cluster);
    const [candidate = '', voter = ''] = except(cluster, old);
    // The network holds the leader's next messages back until the candidate stands in the next term.
    cluster.partition([old], [voter]);
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[old, candidate]] });
    const asks = { message: 'RequestVote', from: voter, to: candidate, verdict: 'drop' } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...asks });
    await cluster.runFor(HEARTBEAT_MS + 10);
    // The leader does not hear of the candidate, and keeps leading its own term.
    cluster.cutOneWay(candidate, old);
    stopClock(cluster, old);
    await untilItStands(cluster, candidate);
    cluster.heal();
    await cluster.runFor(50);
    cluster.resume(old);
    await leaderOf(cluster);
  },
});

const aVoteIsGivenAgain = labTest<Raft>({
  id: 'A17',
  title: 'a candidate that asks again in the same term is granted the same vote again',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, RequestVote RPC' },
  guide:
    'The first answer may be lost. Figure 2 grants a vote if votedFor is null or candidateId: refuse only if you have voted for another ' +
    'candidate in this term.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: electionInvariants });
    const [candidate, voter] = ['s1', 's2'];
    for (const node of [voter, 's3']) stopClock(cluster, node);
    const twice = { message: 'RequestVote', to: voter, verdict: 'duplicate' } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...twice });
    await untilItStands(cluster, candidate, [voter, 's3']);
    await cluster.runFor(HEARTBEAT_MS);
    const refusal = cluster
      .sent(({ node, to }) => node === voter && to === candidate)
      .find(
        ({ message }) =>
          message.kind === 'RequestVoteReply' && !message.voteGranted && !message.preVote,
      );
    cluster.expect(
      refusal === undefined,
      `${candidate} asked ${voter} for its vote, and the network delivered that twice: ${voter} voted for ${candidate}, and then refused it`,
      refusal,
    );
    cluster.heal();
    for (const node of cluster.nodes) cluster.resume(node);
    await leaderOf(cluster);
  },
});

/**
 * Two servers stand for election in the same term, and cannot hear each other. The third server, the voter, first gets
 * the RequestVote of `first`, and votes for it. The RequestVote of `second` comes later, when the voter has heard no
 * leader for a while.
 *
 * @param meanwhile what happens to the voter between the two requests
 */
export async function askTwice(
  cluster: RaftCluster,
  meanwhile: () => void | Promise<void>,
  [first, second, voter]: readonly [NodeId, NodeId, NodeId] = ['s1', 's2', 's3'],
): Promise<void> {
  cluster.partition([first], [second]);
  for (const node of [first, voter]) stopClock(cluster, node);
  await untilItStands(cluster, second, [first, voter]);
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[second, voter]] });
  stopClock(cluster, second);
  cluster.resume(first);
  await runUntilSeen(
    cluster,
    (act) =>
      act.kind === 'sent' &&
      act.node === voter &&
      act.message.kind === 'RequestVoteReply' &&
      act.message.voteGranted &&
      !act.message.preVote,
    { withinMs: 3000, what: `${voter}, which ${first} asks for its vote, votes for it` },
  );
  await meanwhile();
  cluster.cutOneWay(first, voter);
  cluster.resume(voter);
  await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 15);
  cluster.heal();
  cluster.partition([first], [second, voter]);
  await cluster.runFor(50);
  cluster.resume(second);
  cluster.heal();
}

/** Holds a server's messages back until the network heals. */
function hold(cluster: RaftCluster, from: NodeId): void {
  const links = cluster.nodes.filter((to) => to !== from).map((to): [NodeId, NodeId] => [from, to]);
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links });
}

export const timerScenes: readonly LabTest[] = [
  theLoserFollows,
  oldNewsKeepsNobodyQuiet,
  aDeposedLeaderStands,
  aVoteIsForTheWholeTerm,
  anOldLeaderIsRefused,
  aVoteIsGivenAgain,
];
