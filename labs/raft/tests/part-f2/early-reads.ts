// Scenes of part F2 in which a leader gets replies, and still must not answer a read (dissertation §6.4).

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { EACH_TERM_COMMITS_ANEW, formerLeader } from '../reigns.ts';

const byIndex = { kind: 'read', key: 'x', by: 'index' } as const;
const byLease = { ...byIndex, by: 'lease' } as const;

const aSecondRead = labTest<Raft>({
  id: 'F2.19',
  title: 'a reply that is under way does not confirm a read that came later',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Keep a round with each waiting read. Reads may share a round only if all of them arrived before it began.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    cluster.request(leader, byIndex);
    await nextSent(cluster, leader, 'AppendEntries', `${leader} begins a round for a read`);
    // The replies are on their way.
    await cluster.runFor(7);
    lose(cluster, { from: leader });
    const second = cluster.request(leader, byIndex);
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.expect(
      second.response?.kind !== 'applied',
      `${leader} answered a second read, though all that it has sent since that read arrived was lost`,
      second,
    );
    await readBeforeASnapshotReply(raftCluster(subject, { invariants: contractInvariants }));
  },
});

async function readBeforeASnapshotReply(cluster: RaftCluster): Promise<void> {
  await cluster.runFor(1);
  cluster.crash('s3');
  const by = except(cluster, 's3');
  const leader = await agreeOn(cluster, put('x', 1), { by });
  await discardEntries(cluster, by);
  cluster.restart('s3');
  const reply = await nextSent(cluster, 's3', 'InstallSnapshotReply', 's3 replies to a snapshot');
  // The reply waits until the round of the read has begun.
  cluster.inject({
    kind: 'hold',
    atMs: cluster.nowMs,
    forMs: HEARTBEAT_MS + 10,
    links: [['s3', leader]],
  });
  lose(cluster, { from: leader });
  const read = cluster.request(leader, byIndex);
  await cluster.runFor(2 * HEARTBEAT_MS);
  cluster.expect(
    read.response?.kind !== 'applied',
    `${leader} answered a read, though all that it has sent since the read arrived was lost. s3 had replied to a snapshot before the read (#${reply.event})`,
    read,
    'An InstallSnapshotReply has no round, so it confirms no read. It may be older than the read.',
  );
}

const aLeaseBeforeACommit = labTest<Raft>({
  id: 'F2.20',
  title: 'a new leader reads nothing by its lease before it has committed in its own term',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'A lease says that nobody else leads, and not that your store is up to date. A read by lease also waits for the first commit of your term.',
  run: async (subject) => {
    for (const hasLed of [false, true]) {
      const cluster = raftCluster(subject, { invariants: contractInvariants });
      const former = hasLed ? await formerLeader(cluster) : '';
      const old = await agreeOn(cluster, put('x', 1));
      const [behind = ''] = except(cluster, old, former);
      cutOff(cluster, behind);
      await agreeOn(cluster, put('x', 2), { by: [old] });
      cluster.heal();
      cutOff(cluster, old);
      // The next leader does not know that x ← 2 is committed. The first reply that it gets is a refusal.
      const next = await leaderOf(cluster, { among: except(cluster, old) });
      const reads = [1, 7, 17, 27].map((ms) =>
        cluster.request(next, byLease, { atMs: cluster.nowMs + ms }),
      );
      await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
      for (const read of reads) {
        const { response } = read;
        cluster.expect(
          response?.kind !== 'applied' || response.result === '2',
          `${old} has applied x ← 2. The next leader, ${next}, answered a read by lease with ${JSON.stringify(response)}`,
          read,
          next === former ? EACH_TERM_COMMITS_ANEW : undefined,
        );
      }
    }
  },
});

const aLeaderThatIsNoMember = labTest<Raft>({
  id: 'F2.21',
  title: 'a leader that is removing itself does not count itself for a read',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'A majority of the latest configuration confirms a read. Count the leader only if it is a member.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 4, invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, leader);
    cutOff(cluster, leader, follower);
    cluster.request(leader, { kind: 'remove-server', server: leader });
    await cluster.runFor(HEARTBEAT_MS);
    const read = cluster.request(leader, byIndex);
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.expect(
      read.response?.kind !== 'applied',
      `${leader} is removing itself, reaches only ${follower} of the three members, and answered a read`,
      read,
    );
  },
});

export const earlyReads: readonly LabTest[] = [
  aSecondRead,
  aLeaseBeforeACommit,
  aLeaderThatIsNoMember,
];
