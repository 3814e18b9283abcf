// Scenes in which only a reply tells a server of a later term (Figure 2, Rules for Servers).

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS, type Message } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS, leaderOf, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { electionInvariants } from '../invariants.ts';
import { expectTermKept } from '../kept-term.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

const reading = { work: 'ongaro-ousterhout-2014', section: 'Figure 2, Rules for Servers' };
const guide =
  'Look at the term of every message, also of a reply, before you look at its kind or at your role. If it is later than yours, take it and become a follower.';

const KINDS: readonly Message['kind'][] = [
  'RequestVote',
  'RequestVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
  'InstallSnapshot',
  'InstallSnapshotReply',
];

function hearOnly(cluster: RaftCluster, to: NodeId, kind: Message['kind']): void {
  for (const message of KINDS) if (message !== kind) lose(cluster, { to, message });
}

/** Fails a server that still sends a message of an earlier term after it got a reply of this kind. */
function expectTermTaken(cluster: RaftCluster, server: NodeId, kind: Message['kind']): void {
  for (const reply of cluster.delivered(({ node }) => node === server)) {
    const { message: got } = reply;
    // A granted pre-vote names a term that has not begun.
    if (got.kind !== kind || !('term' in got) || ('voteGranted' in got && got.voteGranted))
      continue;
    const [stale] = cluster.sent(
      ({ node, event, message }) =>
        node === server && event > reply.event && 'term' in message && message.term < got.term,
    );
    cluster.expect(
      stale === undefined,
      `${server} got ${kind} of term ${got.term} from ${reply.from}, and later sent ${stale?.message.kind} of an earlier term (#${stale?.event})`,
      reply,
    );
  }
}

export const aRefusalBringsATerm = labTest<Raft>({
  id: 'A21',
  title: 'a candidate takes the later term of a refusal',
  reading,
  guide,
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants: electionInvariants });
    const late = 's1';
    stopClock(cluster, late);
    cutOff(cluster, late);
    // Three leaders follow each other, so the term is beyond the next two of the late server.
    for (let reign = 0; reign < 2; reign++) {
      const leader = await leaderOf(cluster, { among: except(cluster, late) });
      cluster.heal();
      cutOff(cluster, late, leader);
      cluster.partition([late], [leader]);
      await leaderOf(cluster, { among: except(cluster, late, leader) });
      cluster.heal();
      cutOff(cluster, late);
      await cluster.runFor(2 * HEARTBEAT_MS);
    }
    cluster.heal();
    hearOnly(cluster, late, 'RequestVoteReply');
    await cluster.runFor(10);
    cluster.resume(late);
    const what = `${late}, which hears no leader, asks for votes`;
    await nextSent(cluster, late, 'RequestVote', what);
    await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
    expectTermTaken(cluster, late, 'RequestVoteReply');
  },
});

export const aSnapshotReplyBringsATerm = labTest<Raft>({
  id: 'D32',
  title:
    'a leader steps down, and sets its election timer, when the reply to its snapshot has a later term',
  reading,
  guide,
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const { old, term } = await refuseASnapshot(cluster);
    propose(cluster, old, put('x', 2));
    cluster.resume(old);
    await cluster.runFor(2 * HEARTBEAT_MS);
    expectTermTaken(cluster, old, 'InstallSnapshotReply');
    const [reply] = cluster.delivered(
      ({ node, message }) =>
        node === old && message.kind === 'InstallSnapshotReply' && message.term > term,
    );
    if (reply === undefined) return;
    await nextSent(
      cluster,
      old,
      'RequestVote',
      `${old}, which hears no leader, asks for votes`,
      () => ({
        sentence: `${old} got a reply of a later term (#${reply.event})`,
        at: reply,
        advice:
          'A leader that steps down sets its election timer, whichever message has brought the later term.',
      }),
    );
    const restarting = raftCluster(subject, { invariants });
    const { old: deposed } = await refuseASnapshot(restarting);
    restarting.heal();
    await expectTermKept(
      restarting,
      deposed,
      'Write and sync a later term whichever message has brought it, also the reply to a snapshot. In onStart, the last term on the disk counts.',
    );
  },
});

/** A leader with a stopped clock hears nothing but the reply to its snapshot, which has a later term. Returns the leader and its own term. */
async function refuseASnapshot(cluster: RaftCluster): Promise<{ old: NodeId; term: number }> {
  const behind = 's3';
  const by = except(cluster, behind);
  await cluster.runFor(1);
  cluster.crash(behind);
  const old = await agreeOn(cluster, put('x', 1), { by });
  await discardEntries(cluster, by);
  // The snapshot is under way while the others elect a leader.
  const snapshot = { message: 'InstallSnapshot', from: old, nth: 1 } as const;
  const late = { verdict: 'delay', byMs: LEADER_WITHIN_MS } as const;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...snapshot, ...late });
  cluster.restart(behind);
  const what = `${old} sends its snapshot to ${behind}, which has no entries`;
  const sent = await nextSent(cluster, old, 'InstallSnapshot', what);
  // With its clock stopped, the old leader does not notice that it has lost its majority.
  stopClock(cluster, old);
  lose(cluster, { from: old });
  hearOnly(cluster, old, 'InstallSnapshotReply');
  await cluster.runFor(sent.atMs + LEADER_WITHIN_MS + HEARTBEAT_MS - cluster.nowMs);
  return { old, term: sent.message.term };
}
