// A scene of part D: a snapshot arrives late. The follower already has its entries, and later ones that the leader has counted.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { append, carries } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { snapshotInvariants } from '../snapshot-rules.ts';

/** The delay of AppendEntries: longer than the leader needs to find out that it has to send a snapshot. */
const ENTRIES_TAKE_MS = 1000;
const SNAPSHOT_TAKES_MS = 2 * ENTRIES_TAKE_MS;

/** The first entry is in the snapshot, the second one is not. Commands append, so that a later result shows a missing one. */
const [covered, behind] = [append('x', 'b'), append('x', 'c')];

/**
 * A follower that restarts after the snapshot needs the later entries on its disk. One that applies them before the snapshot
 * arrives must not install it, although it has no snapshot of its own.
 */
const ENDINGS = ['stays up', 'restarts', 'applies first'] as const;

export const aSnapshotInTheMiddle = labTest<Raft>({
  id: 'D8',
  title: 'a snapshot that ends in the middle of a log leaves the entries behind it',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13, step 6' },
  guide:
    'The follower may have acknowledged what comes behind the snapshot. If its log has the last entry that the snapshot covers, with the ' +
    'same term, discardUpTo(…) is all that happens to the log. Keep the later entries on the disk, too.',
  run: async (subject) => {
    for (const ending of ENDINGS) {
      await play(raftCluster(subject, { invariants: snapshotInvariants }), ending);
    }
  },
});

async function play(cluster: RaftCluster, ending: (typeof ENDINGS)[number]): Promise<void> {
  const leader = await agreeOn(cluster, append('x', 'a'));
  const [follower = '', other = ''] = except(cluster, leader);
  await cluster.runFor(2 * HEARTBEAT_MS);
  // The followers' clocks stand still, so neither of them stands for election.
  for (const node of [follower, other]) stopClock(cluster, node);
  // The other follower has the first entry. Its reply is held back, so the leader cannot commit the entry yet.
  const slowly = { kind: 'rule', from: leader, to: follower, verdict: 'delay' } as const;
  cluster.inject({
    ...slowly,
    atMs: cluster.nowMs,
    message: 'AppendEntries',
    byMs: ENTRIES_TAKE_MS,
  });
  cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[other, leader]] });
  propose(cluster, leader, covered);
  // Some correct solutions send an entry later than this scene needs it. Then the scene cannot be played, and the
  // test passes.
  if (!(await comesTo(cluster, 'delivered', other, covered))) return;
  cluster.cutOneWay(leader, other);
  propose(cluster, leader, behind);
  if (!(await comesTo(cluster, 'sent', follower, behind))) return;
  const sentMs = cluster.nowMs;
  cluster.heal();
  cluster.cutOneWay(leader, other);
  await cluster.runFor(10);
  // Now the first entry is committed, and the leader has it in a snapshot only. The follower has nothing yet.
  cluster.request(leader, { kind: 'take-snapshot' });
  const snapshot = { ...slowly, message: 'InstallSnapshot', byMs: SNAPSHOT_TAKES_MS } as const;
  cluster.inject({ ...snapshot, atMs: cluster.nowMs });
  const isSnapshotSent = (): boolean =>
    cluster.sent(({ message }) => message.kind === 'InstallSnapshot').length > 0;
  for (let count = 0; count < 20 && !isSnapshotSent(); count++) await cluster.runFor(5);
  // The follower receives the delayed entries first, and then the snapshot.
  if (ending === 'applies first') {
    cluster.heal();
    lose(cluster, { message: 'InstallSnapshot' });
  } else {
    // From here on the leader sends nothing new.
    stopClock(cluster, leader);
    lose(cluster, { from: leader, to: follower, message: 'AppendEntries' });
  }
  await cluster.runFor(sentMs + SNAPSHOT_TAKES_MS + 200 - cluster.nowMs);
  cluster.crash(leader);
  if (ending === 'restarts') {
    cluster.crash(follower);
    cluster.restart(follower);
  }
  cluster.heal();
  for (const node of cluster.nodes) cluster.resume(node);
  await agreeOn(cluster, append('x', 'd'), { by: [follower, other] });
  cluster.restart(leader);
  await agreeOn(cluster, append('x', 'e'));
}

/** Waits for a short time. Returns true if the leader's entry was sent to a server, or delivered. */
async function comesTo(
  cluster: RaftCluster,
  kind: 'sent' | 'delivered',
  server: NodeId,
  command: Command,
): Promise<boolean> {
  const isThere = (): boolean =>
    cluster.acts.some(
      (act) =>
        act.kind === kind &&
        (act.kind === 'sent' ? act.to : act.node) === server &&
        act.message.kind === 'AppendEntries' &&
        carries(act.message, command),
    );
  for (let count = 0; count < 40 && !isThere(); count++) await cluster.runFor(5);
  return isThere();
}
