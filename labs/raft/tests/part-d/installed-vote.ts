// A scene of part D: between two requests for its vote, a server installs a snapshot and restarts.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose, nextSent } from '../next-message.ts';
import { except, raftCluster, scatter } from '../raft-cluster.ts';
import { keptEntries } from '../causes/snapshot-causes.ts';
import { stuckFollower } from '../causes/stall-causes.ts';
import { healWhenQuiet } from '../stopped-clocks.ts';
import { askTwice } from '../part-a/timer-scenes.ts';

export const aVoteOutlivesAnInstallation = labTest<Raft>({
  id: 'D22',
  title: 'a server that installs a snapshot remembers for whom it has voted',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Write currentTerm and votedFor with a snapshot that you receive, as with one of your own.',
  run: async (subject, { seed }) => {
    // The two candidates do not always stand in the same term.
    for (let round = 1; round <= 4; round++) {
      const cluster = raftCluster(subject, { seed: seed + round, invariants: contractInvariants });
      const [voter = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
      const [first = '', second = ''] = except(cluster, voter);
      cluster.crash(voter);
      await agreeOn(cluster, put('x', 2), { by: [first, second] });
      scatter(cluster);
      for (const server of [first, second]) {
        await ask(cluster, server, { kind: 'take-snapshot' });
        cluster.crash(server);
      }
      for (const server of cluster.nodes) cluster.restart(server);
      // After this time, all may vote again.
      await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 15);
      await healWhenQuiet(cluster);
      const install = async (): Promise<void> => {
        await nextSent(
          cluster,
          first,
          'InstallSnapshot',
          `${first} sends its snapshot to ${voter}`,
          () => keptEntries(cluster, first, voter) ?? stuckFollower(cluster, [voter]),
        );
        // With an entry of the new term, the voter would refuse the second candidate for its log.
        lose(cluster, { from: first });
        await cluster.runFor(HEARTBEAT_MS);
        cluster.crash(voter);
        cluster.restart(voter);
      };
      await askTwice(cluster, install, [first, second, voter]);
      await agreeOn(cluster, put('x', 3));
    }
  },
});
