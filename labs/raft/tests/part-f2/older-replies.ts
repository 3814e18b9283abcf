// Scenes of part F2 in which a read lacks one confirmation, and a reply from before the read arrives (dissertation §6.4).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { lose, nextSent } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const LATE = 's5';

/** Elects a leader after {@link LATE} has missed entries, so that its first reply is a refusal. */
async function leaveBehind(cluster: RaftCluster): Promise<void> {
  await cluster.runFor(1);
  cluster.crash(LATE);
  const by = except(cluster, LATE);
  const first = await agreeOn(cluster, put('x', 1), { by });
  cluster.crash(first);
  cluster.restart(first);
  await agreeOn(cluster, put('x', 2), { by });
}

export const olderReplies = labTest<Raft>({
  id: 'F2.31',
  title: 'no kind of reply from before a read completes its majority',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'A reply confirms only the round that it names, and not the round in which it arrives. That holds for a refusal, too. An InstallSnapshotReply names no round.',
  run: async (subject) => {
    for (const kind of ['AppendEntriesReply', 'InstallSnapshotReply'] as const) {
      const cluster = raftCluster(subject, { servers: 5, invariants: contractInvariants });
      await leaveBehind(cluster);
      if (kind === 'InstallSnapshotReply') await discardEntries(cluster, except(cluster, LATE));
      cluster.restart(LATE);
      const reply = await nextSent(cluster, LATE, kind, `${LATE} sends an ${kind}`);
      const leader = reply.to;
      const [follower = ''] = except(cluster, leader, LATE);
      // The reply waits until the round of the read has begun.
      const forMs = HEARTBEAT_MS + 10;
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, forMs, links: [[LATE, leader]] });
      for (const to of except(cluster, leader, follower)) lose(cluster, { from: leader, to });
      const read = cluster.request(leader, { kind: 'read', key: 'x', by: 'index' });
      await cluster.runFor(3 * HEARTBEAT_MS);
      cluster.expect(
        read.response?.kind !== 'applied',
        `${leader} answered a read, though it has reached only ${follower} since the read arrived: two of five servers. The ${kind} of ${LATE} (#${reply.event}) is older than the read`,
        read,
      );
    }
  },
});
