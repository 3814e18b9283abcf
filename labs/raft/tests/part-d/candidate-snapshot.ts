// A scene of part D: a candidate takes a snapshot and restarts. Then a rival of its term asks for its vote.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { loseTheLeader } from '../leaderless.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { stopClock, untilItStands } from '../stopped-clocks.ts';

export const aCandidateTakesASnapshot = labTest<Raft>({
  id: 'D50',
  title: 'a candidate that takes a snapshot remembers its vote for itself',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'First make C15 and D11 pass. Write currentTerm and votedFor with the snapshot in every role, also if the vote is for yourself.',
  run: async (subject, { seed }) => {
    // The restarted server may begin a new term before the rival's request arrives. Then the round shows nothing.
    for (let round = 1; round <= 3; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants });
      const voter = await agreeOn(cluster, put('x', 1));
      const [candidate = '', rival = ''] = except(cluster, voter);
      await loseTheLeader(cluster, voter);
      // Only one clock runs at a time, and the network holds the rival's requests back. So both stand in the same term.
      for (const node of [candidate, voter]) stopClock(cluster, node);
      await untilItStands(cluster, rival, [candidate, voter]);
      for (const to of [candidate, voter]) holdLink(cluster, rival, to);
      stopClock(cluster, rival);
      cluster.resume(candidate);
      await untilItStands(cluster, candidate);
      // As a leader it might append an entry, and then refuse the rival for its log.
      lose(cluster, { to: candidate });
      await ask(cluster, candidate, { kind: 'take-snapshot' });
      await cluster.runFor(HEARTBEAT_MS);
      cluster.crash(candidate);
      cluster.restart(candidate);
      // A server may refuse all votes for a while after its start.
      await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 5);
      cluster.heal();
      await cluster.runFor(HEARTBEAT_MS);
    }
  },
});
