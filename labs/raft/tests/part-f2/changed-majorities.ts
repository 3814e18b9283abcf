// Scenes of part F2 in which the majorities are no longer those of the first configuration.

import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, latestLeader } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { reachOf, resized, RESIZINGS } from '../resized-clusters.ts';

/** CheckQuorum may depose the leader before its lease is tried, so the cut comes at several moments. */
const WAITS_MS = [0, 80, 160];

/** Cuts off a group that begins with the leader. Reads by index at once, and by lease when no lease can hold any more. */
async function expectNoRead(
  cluster: RaftCluster,
  group: readonly NodeId[],
  story: string,
): Promise<void> {
  const [leader = ''] = group;
  cutOff(cluster, ...group);
  const cutAtMs = cluster.nowMs;
  const expectUnanswered = async (by: 'index' | 'lease'): Promise<void> => {
    const read = cluster.request(leader, { kind: 'read', key: 'x', by });
    const since = by === 'lease' ? ` for ${Math.round(cluster.nowMs - cutAtMs)} ms` : '';
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.expect(
      read.response?.kind !== 'applied',
      `${leader} answered a read by ${by}, though it had reached ${reachOf(group)}${since}. ${story}`,
      read,
    );
  };
  await expectUnanswered('index');
  while (latestLeader(cluster) === leader && cluster.nowMs <= cutAtMs + ELECTION_TIMEOUT_MAX_MS)
    await cluster.runFor(5);
  await expectUnanswered('lease');
}

async function withABareMajority(subject: Subject<Raft>): Promise<void> {
  for (const sizes of RESIZINGS) {
    const { cluster, leader, enough, story } = await resized(subject, sizes);
    cutOff(cluster, ...enough);
    const read = cluster.request(leader, { kind: 'read', key: 'x', by: 'index' });
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    cluster.expect(
      read.response?.kind === 'applied',
      `${leader} has no result for a read, though ${enough.join(', ')} are connected, which is a majority. ${story}`,
      read,
    );
  }
}

async function afterAChange(subject: Subject<Raft>, waitMs: number): Promise<void> {
  for (const sizes of RESIZINGS) {
    const { cluster, tooFew, story } = await resized(subject, sizes);
    await cluster.runFor(waitMs);
    await expectNoRead(cluster, tooFew, story);
  }
}

async function duringItsRemoval(subject: Subject<Raft>, waitMs: number): Promise<void> {
  for (const servers of [2, 4]) {
    const cluster = raftCluster(subject, { servers, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    await cluster.runFor(waitMs);
    const members = except(cluster, leader);
    const half = [leader, ...members].slice(0, servers / 2);
    // The other half may get the configuration, but the leader cannot commit it.
    for (const from of except(cluster, ...half)) lose(cluster, { from, to: leader });
    cluster.request(leader, { kind: 'remove-server', server: leader });
    await cluster.runFor(10);
    await expectNoRead(cluster, half, `It is removing itself, which leaves ${members.join(', ')}`);
  }
}

export const changedMajorities = labTest<Raft>({
  id: 'F2.32',
  title: 'reads and leases need a majority of the latest configuration',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'First make F2.12 and F2.27 pass. Both kinds of read count over the members of the latest configuration, and take the size of a majority from it. The leader counts only if it is a member.',
  run: async (subject) => {
    await withABareMajority(subject);
    for (const waitMs of WAITS_MS) {
      await afterAChange(subject, waitMs);
      await duringItsRemoval(subject, waitMs);
    }
  },
});
