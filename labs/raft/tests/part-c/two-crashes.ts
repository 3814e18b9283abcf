import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const twoCrashes = labTest<Raft>({
  id: 'C16',
  title: 'an entry that a server finds after a restart survives its next crash, too',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2' },
  guide:
    'A write that survives a crash without its sync is still not synced. Call sync in onStart before you rely on what you read; readJournal does that.',
  run: async (subject) => {
    for (const afterEffects of [1, 2, 3]) {
      const cluster = raftCluster(subject, { servers: 2, invariants: contractInvariants });
      const leader = await agreeOn(cluster, put('x', 1));
      const [follower = ''] = except(cluster, leader);
      cluster.crash(follower, { afterEffects, ignoreTimers: true, disk: 'kept' });
      const asked = propose(cluster, leader, put('x', 2));
      const untilMs = cluster.nowMs + 4 * HEARTBEAT_MS;
      while (cluster.isUp(follower) && cluster.nowMs < untilMs) await cluster.runFor(1);
      // If no handler had so many effects, the planned crash has not happened. Then the follower crashes now.
      if (cluster.isUp(follower)) {
        cluster.resume(follower);
        cluster.crash(follower, { disk: 'kept' });
      }
      cluster.restart(follower);
      for (let beats = 0; beats < 4 && !asked.answered; beats++) await cluster.runFor(HEARTBEAT_MS);
      cluster.crash(follower);
      cluster.restart(follower);
      await agreeOn(cluster, put('x', 3));
    }
  },
});
