// A scene of part C: a server has votes of two terms in its journal.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS } from '../given.ts';
import { agreeOn } from './cluster-scenes.ts';
import { put } from './commands.ts';
import { safetyInvariants } from './invariants.ts';
import { except, raftCluster, scatter } from './raft-cluster.ts';
import { stopClock } from './stopped-clocks.ts';
import { askTwice } from './timer-scenes.ts';

export const theLastVoteCounts = labTest<Raft>({
  id: 'C17',
  title: 'after a restart, a server has the vote of its present term, and no earlier one',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'First make C3 pass. In onStart, each record of a term replaces both currentTerm and votedFor: the last one counts.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= 3; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants: safetyInvariants });
      const restart = (server: NodeId): void => {
        cluster.crash(server);
        cluster.restart(server);
      };
      // The voter has usually voted for this leader, which later asks it second.
      const second = await agreeOn(cluster, put('x', round));
      const [first = '', voter = ''] = except(cluster, second);
      scatter(cluster);
      for (const server of [first, second]) restart(server);
      await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 15);
      // The cuts take all messages that are under way.
      for (const node of cluster.nodes) stopClock(cluster, node);
      await cluster.runFor(10);
      for (const node of cluster.nodes) cluster.resume(node);
      cluster.heal();
      await askTwice(cluster, () => restart(voter), [first, second, voter]);
      await agreeOn(cluster, put('x', 'the end'));
    }
  },
});
