// Scenes of part C: a message reaches a leader between the write of an entry and its sync on a timer.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { firstApplication } from '../causes/evidence.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { restart } from '../leaderless.ts';
import { expectLogReaches } from '../log-end.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { acknowledgeALostEntry } from './lost-own-entry.ts';

/** A round trip is shorter than the wait for a sync. */
const network = { delayMs: 0.1 };

export const anUnsyncedLeader = labTest<Raft>({
  id: 'C25',
  title: 'a leader counts its own copy only after the sync, and still syncs when it is deposed',
  reading: { work: 'ongaro-2014', section: '§10.2.1' },
  guide:
    'First make C2 pass. If you sync on a timer, a reply or a later term may arrive before it fires. The leader counts its own log only up to the last synced index, and a change of role leaves that timer running.',
  run: async (subject) => {
    await replyBeforeTheSync(raftCluster(subject, { servers: 2, network, invariants }));
    await laterTermBeforeTheSync(raftCluster(subject, { network, invariants }));
    await acknowledgeALostEntry(() => raftCluster(subject, { network, invariants }));
  },
});

async function replyBeforeTheSync(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  // The reply to the last heartbeat is still under way.
  await cluster.runFor(1);
  // At half the speed, the leader syncs after its follower, and its heartbeats are still in time.
  cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node: leader, driftPpm: -500_000 });
  const command = put('x', 2);
  const asked = propose(cluster, leader, command);
  const limit = { withinMs: LEADER_WITHIN_MS, what: `a server applies ${told(command)}` };
  await runUntilSeen(cluster, ({ kind, node }) => kind === 'delivered' && node === leader, limit);
  // The next entry brings the commit index to the follower.
  propose(cluster, leader, put('x', 3));
  await cluster.runUntil(
    () => asked.answered || firstApplication(cluster, command) !== undefined,
    limit,
  );
  const applied = firstApplication(cluster, command);
  if (applied === undefined) return;
  cluster.resume(leader);
  restart(cluster, leader);
  const { index } = applied.data;
  const because = `${applied.node} applied index ${index} (#${applied.event}), which needs a synced copy on both servers. The leader ${leader} restarted`;
  await expectLogReaches(cluster, leader, index, because);
}

async function laterTermBeforeTheSync(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  // With so slow a clock, the old leader does not notice that it has lost its majority.
  cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node: old, driftPpm: -900_000 });
  cutOff(cluster, old);
  await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
  await runUntilSeen(cluster, (act) => act.kind === 'sent' && act.to === old, {
    withinMs: LEADER_WITHIN_MS,
    what: `the new leader sends a heartbeat to ${old}`,
  });
  cluster.heal();
  cluster.resume(old);
  propose(cluster, old, put('lost', 1));
  await agreeOn(cluster, put('x', 3));
}
