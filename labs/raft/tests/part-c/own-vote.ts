// A scene of part C: a candidate restarts, and then another candidate of the same term asks for its vote.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { safetyInvariants } from '../invariants.ts';
import { holdLink } from '../next-message.ts';
import { raftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';

export const anOwnVoteSurvives = labTest<Raft>({
  id: 'C15',
  title: 'a candidate that restarts remembers that it has voted for itself',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'A vote for yourself is a vote like any other. Write it with the new term, and sync before you send RequestVote.',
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
    }
  },
});
