// Scenes of part C: a server stands for election and restarts, and then messages of that election arrive.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { safetyInvariants } from '../invariants.ts';
import { holdLink } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';
import { restartDuringAnElection } from './restarted-election.ts';

export const anOwnVoteSurvives = labTest<Raft>({
  id: 'C15',
  title:
    'a server that restarts remembers its vote for itself, and does not win the same term again',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'A vote for yourself is a vote like any other. Write it with the new term, and sync before you send RequestVote. A restarted server is a follower, and counts no votes.',
  run: async (subject, { seed }) => {
    // The restarted server may begin a new term before the other request arrives. Then the round shows nothing.
    for (let round = 1; round <= 3; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants: safetyInvariants });
      const [candidate, rival, voter] = ['s1', 's2', 's3'];
      // Only one clock runs at a time, and the network holds the rival's requests back. So both stand in the same term.
      for (const node of [candidate, voter]) stopClock(cluster, node);
      await untilItStands(cluster, rival, [candidate, voter]);
      for (const to of [candidate, voter]) holdLink(cluster, rival, to);
      stopClock(cluster, rival);
      cluster.resume(candidate);
      await untilItStands(cluster, candidate);
      cluster.crash(candidate, { disk: 'synced' });
      // The restarted server gets no reply to its own request.
      await cluster.runFor(HEARTBEAT_MS);
      cluster.restart(candidate);
      // A server may refuse all votes for a while after its start.
      await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 5);
      cluster.heal();
      await cluster.runFor(HEARTBEAT_MS);
      for (const node of [rival, voter]) cluster.resume(node);
      await leaderOf(cluster);
      const network = { delayMs: { kind: 'uniform', minMs: 1, maxMs: 10 } } as const;
      await votesAfterARestart(
        raftCluster(subject, { seed: seed + round, network, invariants: safetyInvariants }),
      );
    }
    await restartDuringAnElection(
      raftCluster(subject, { servers: 5, invariants: safetyInvariants }),
    );
  },
});

/** Each vote comes twice. The first one elects a leader, and the rest arrive after its restart. */
async function votesAfterARestart(cluster: RaftCluster): Promise<void> {
  cluster.inject({ kind: 'rule', atMs: 0, message: 'RequestVoteReply', verdict: 'duplicate' });
  const what = 'a server is elected';
  await cluster.runUntil(() => cluster.outputs('elected').length > 0, {
    withinMs: LEADER_WITHIN_MS,
    what,
  });
  const { node: leader } = cluster.need(cluster.outputs('elected')[0], what);
  for (const voter of except(cluster, leader)) holdLink(cluster, voter, leader);
  await cluster.runFor(HEARTBEAT_MS / 2);
  cluster.crash(leader, { disk: 'synced' });
  cluster.restart(leader);
  await cluster.runFor(1);
  cluster.heal();
  await cluster.runFor(HEARTBEAT_MS);
}
