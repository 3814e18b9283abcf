// A scene of part A: the time between an election and the first message of its leader (§5.2).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { electionInvariants as invariants } from '../invariants.ts';
import { raftCluster } from '../raft-cluster.ts';

export const aLeaderSpeaksAtOnce = labTest<Raft>({
  id: 'A24',
  title: 'a new leader does not wait for its heartbeat timer',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, Rules for Servers' },
  guide:
    'Send AppendEntries to all others when you are elected, and then set the heartbeat timer. The first message ends the other candidacies.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await leaderOf(cluster);
    const election = cluster.outputs('elected').findLast(({ node }) => node === leader);
    const [first] = sentIn(actsOf(cluster, leader, election?.event), 'AppendEntries');
    if (election === undefined || first === undefined) return;
    // Any shorter wait passes: a server may send with its next tick, or after a late sync.
    const waitedMs = Math.round(first.atMs - election.atMs);
    cluster.expect(
      waitedMs < HEARTBEAT_MS,
      `${leader} was elected (#${election.event}), and sent its first AppendEntries ${waitedMs} ms later`,
      first,
    );
  },
});
