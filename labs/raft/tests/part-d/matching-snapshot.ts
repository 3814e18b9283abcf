// A scene of part D: a follower installs a snapshot whose last entry is in its log, and restarts.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { delay, LATE_MS, sendLateEntry } from './late-entry.ts';
import { installBeforeAnOpenEntry } from './open-tail.ts';

export const aMatchingSnapshot = labTest<Raft>({
  id: 'D52',
  title: 'a follower saves a snapshot that matches its log, and commits nothing after it',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'First make D2 and D8 pass. Write every snapshot that you install to the disk, also if your log has its last entry.',
  run: async (subject) => {
    await restartAfterAMatch(raftCluster(subject, { invariants: contractInvariants }));
    await installBeforeAnOpenEntry(
      raftCluster(subject, { servers: 5, invariants: contractInvariants }),
    );
  },
});

async function restartAfterAMatch(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = '', other = ''] = except(cluster, leader);
  await sendEntryAndSnapshot(cluster, leader, follower);
  cluster.crash(leader);
  stopClock(cluster, other);
  await cluster.runFor(LATE_MS + HEARTBEAT_MS);
  const installed = cluster.outputs('snapshot-installed').find(({ node }) => node === follower);
  const own = actsOf(cluster, follower);
  const [snapshot] = gotIn(own, 'InstallSnapshot');
  // A correct leader may wait for the reply to its entry first. Then the scene cannot be played.
  if (snapshot === undefined || installed === undefined) return;
  // The snapshot must be on the disk only when the follower has replied.
  if (sentIn(own, 'InstallSnapshotReply').length === 0) return;
  restart(cluster, follower);
  const restarted = cluster.eventCount;
  cluster.heal();
  for (const server of [follower, other]) cluster.resume(server);
  await agreeOn(cluster, put('x', 3), { by: [follower, other] });
  const { index } = installed.data;
  const again = cluster
    .outputs('applied')
    .find(({ node, event, data }) => node === follower && event > restarted && data.index <= index);
  if (again === undefined) return;
  const sentence = `${follower} installed a snapshot up to index ${index} (#${installed.event}), restarted, and applied index ${again.data.index} again (#${again.event})`;
  const hasWritten = cluster.acts.some(
    ({ kind, node, event }) =>
      kind === 'wrote' && node === follower && event >= snapshot.event && event < restarted,
  );
  cluster.expect(
    hasWritten,
    `${sentence}. It wrote nothing to its disk for that snapshot`,
    installed,
    'Write and sync every snapshot that you install, also if your log has its last entry and you keep the later ones.',
  );
  cluster.expect(
    false,
    sentence,
    again,
    'A server restarts from the snapshot that it has installed. Check that you write and sync that snapshot, and that onStart sets commitIndex and lastApplied to its index.',
  );
}

/** Leaves two messages under way to the follower: an entry, and then a snapshot that ends with it. */
async function sendEntryAndSnapshot(
  cluster: RaftCluster,
  leader: NodeId,
  follower: NodeId,
): Promise<void> {
  await cluster.runFor(2 * HEARTBEAT_MS);
  stopClock(cluster, follower);
  await sendLateEntry(cluster, leader, follower);
  await cluster.runFor(1);
  // No later message tells the follower that the entry is committed.
  cluster.heal();
  lose(cluster, { to: follower });
  await cluster.runFor(2 * HEARTBEAT_MS);
  await ask(cluster, leader, { kind: 'take-snapshot' });
  cluster.heal();
  delay(cluster, 'InstallSnapshot', follower);
  await cluster.runFor(4 * HEARTBEAT_MS);
}
