// A scene of part C: a server has votes of two terms in its journal.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { safetyInvariants } from '../invariants.ts';
import { loseTheLeader, restart } from '../leaderless.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { askTwice } from '../part-a/timer-scenes.ts';
import { askAfterEntries } from '../part-b/kept-vote.ts';

export const theLastVoteCounts = labTest<Raft>({
  id: 'C17',
  title: 'after one restart or two, a server has the vote of its present term, and no earlier one',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'First make C3 pass. In onStart, each record of a term replaces both currentTerm and votedFor: the last one counts. If you rewrite the journal, in onStart or after a conflict, write the vote, too.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= 6; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants: safetyInvariants });
      // The voter has usually voted for this leader, which later asks it second.
      const second = await agreeOn(cluster, put('x', round));
      const [first = '', voter = ''] = except(cluster, second);
      await loseTheLeader(cluster, first, second);
      const restarts = async (): Promise<void> => {
        restart(cluster, voter);
        if (round <= 3) return;
        // The second start reads what the first one has written.
        await cluster.runFor(1);
        restart(cluster, voter);
      };
      await askTwice(cluster, restarts, [first, second, voter]);
      await agreeOn(cluster, put('x', 'the end'));
    }
    // A server may rewrite its journal when entries replace others.
    for (let round = 1; round <= 3; round++) {
      const cluster = raftCluster(subject, {
        seed: seed + round,
        servers: 5,
        invariants: safetyInvariants,
      });
      await askAfterEntries(cluster, (voter) => restart(cluster, voter));
    }
  },
});
