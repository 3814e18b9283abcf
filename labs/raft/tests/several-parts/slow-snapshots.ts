// Scenes in which snapshots are under way for a long time (Figure 13).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, leaderOf, propose } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { noSnapshot } from '../causes/snapshot-causes.ts';

/** Longer than two checks of a leader's majority. */
const LATE_MS = 3 * ELECTION_TIMEOUT_MAX_MS;

/** A server is down while the others commit a command and take snapshots. Then it restarts. Returns the leader. */
async function compactWithout(cluster: RaftCluster, server: NodeId): Promise<NodeId> {
  const by = except(cluster, server);
  cluster.crash(server);
  const leader = await agreeOn(cluster, append('x', 'b'), { by });
  await discardEntries(cluster, by);
  cluster.restart(server);
  return leader;
}

const afterALateHeartbeat = labTest<Raft>({
  id: 'D19',
  title: 'a late heartbeat does not make an old snapshot look new',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, AppendEntries RPC' },
  guide:
    'Never lower commitIndex: a late AppendEntries has an old leaderCommit. Install only a snapshot that ends after commitIndex.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, append('x', 'a'));
    const [behind = ''] = except(cluster, leader);
    const slow = { kind: 'rule', to: behind, nth: 1, verdict: 'delay' } as const;
    cluster.inject({ ...slow, atMs: cluster.nowMs, message: 'AppendEntries', byMs: LATE_MS });
    await nextSent(cluster, leader, 'AppendEntries', `${leader} sends a heartbeat`);
    const arrivesMs = cluster.nowMs + LATE_MS;
    const leftMs = (): number => Math.max(1, arrivesMs - cluster.nowMs);
    await compactWithout(cluster, behind);
    cluster.inject({ ...slow, atMs: cluster.nowMs, message: 'InstallSnapshot', byMs: leftMs() });
    await agreeOn(cluster, append('x', 'c'));
    // Only the late heartbeat and then the late snapshot arrive.
    await cluster.runFor(leftMs() - 1);
    lose(cluster, { to: behind });
    await cluster.runFor(ELECTION_TIMEOUT_MIN_MS);
  },
});

const refused = labTest<Raft>({
  id: 'D20',
  title: 'the refusal of a snapshot acknowledges nothing that the follower lacks',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'Refuse a snapshot of an earlier term with matchIndex 0. The reply has the present term, and its receiver may lead again by then.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await cluster.runFor(1);
    const old = await compactWithout(cluster, 's3');
    await nextSent(cluster, old, 'InstallSnapshot', `${old} sends its snapshot to s3`, () =>
      noSnapshot(cluster, old, 's3'),
    );
    holdLink(cluster, old, 's3');
    lose(cluster, { from: old });
    lose(cluster, { to: old });
    lose(cluster, { message: 'InstallSnapshot' });
    await leaderOf(cluster, { among: except(cluster, old) });
    cluster.heal();
    const reply = await nextSent(
      cluster,
      's3',
      'InstallSnapshotReply',
      `s3 replies to the late snapshot of ${old}`,
    );
    const { matchIndex } = reply.message;
    cluster.expect(
      matchIndex <= 0,
      `s3 had an empty log, and replied to a snapshot of an earlier term with matchIndex ${matchIndex}`,
      reply,
    );
  },
});

export const slowSnapshots: readonly LabTest[] = [afterALateHeartbeat, refused];

export const snapshotRepliesCount = labTest<Raft>({
  id: 'F2.16',
  title: 'a leader has heard a follower that replies to a snapshot',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide: 'For CheckQuorum, an InstallSnapshotReply of your term counts like an AppendEntriesReply.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await cluster.runFor(1);
    const leader = await compactWithout(cluster, 's3');
    cluster.inject({
      kind: 'rule',
      atMs: cluster.nowMs,
      message: 'InstallSnapshot',
      verdict: 'delay',
      byMs: LATE_MS,
    });
    await cluster.runFor(LATE_MS);
    lose(cluster, { message: 'AppendEntriesReply' });
    const waiting = propose(cluster, leader, append('x', 'c'));
    for (let ms = 0; ms < LATE_MS; ms += 1.2 * HEARTBEAT_MS) {
      const before = cluster.eventCount;
      await cluster.runFor(1.2 * HEARTBEAT_MS);
      const [reply] = cluster.delivered(
        ({ event, message }) => event > before && message.kind === 'InstallSnapshotReply',
      );
      // A leader that repeats its snapshot less often gets too few replies, and may step down.
      if (reply === undefined) return;
      cluster.expect(
        waiting.response?.kind !== 'deposed',
        `${leader} stepped down while s3 kept replying to its snapshots (#${reply.event}), and two of three servers are a majority`,
        waiting,
      );
    }
  },
});
