// A scene of part E2 in which two candidates of one term need the vote of a newcomer.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { addAndCutOff } from '../reconfiguration.ts';

const HELD_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

function holdRequests(cluster: RaftCluster, from: NodeId): void {
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, forMs: HELD_MS, links: [[from, 'n1']] });
}

export const aNewcomerVotesOnce = labTest<Raft>({
  id: 'E2.34',
  title: 'a newcomer without a configuration votes once in a term, also across a restart',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Others may count a newcomer before it knows that it is a member. So it saves, loads and checks its vote like every server.',
  run: async (subject) => {
    for (const restarts of [false, true]) {
      const cluster = raftCluster(subject, { servers: 2, newcomers: 1, invariants });
      await addAndCutOff(cluster, await agreeOn(cluster, put('x', 1)), 'n1');
      await cluster.runFor(2 * HEARTBEAT_MS);
      for (const server of serversOf(cluster)) cluster.crash(server);
      await cluster.runFor(10);
      cluster.heal();
      cluster.partition(['s1'], ['s2']);
      lose(cluster, { message: 'AppendEntries' });
      for (const server of serversOf(cluster)) {
        cluster.restart(server);
        holdRequests(cluster, server);
      }
      // Both get their pre-vote at once, and begin the same term. The request of s2 is late.
      await cluster.runFor(HELD_MS + 2);
      holdRequests(cluster, 's2');
      await cluster.runFor(HEARTBEAT_MS);
      for (const server of serversOf(cluster)) cluster.crash(server);
      if (restarts) {
        cluster.crash('n1');
        cluster.restart('n1');
      }
      // The rules object to a second vote.
      await cluster.runFor(HELD_MS);
    }
  },
});
