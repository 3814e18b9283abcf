// A scene of part D: a new leader's snapshot ends in an earlier term, and reaches a follower that has later entries.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS, type Message } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { gotIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, leaderOf, propose } from '../cluster-scenes.ts';
import { carries, put } from '../commands.ts';
import { expectLogReaches } from '../log-end.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** Longer than the follower needs to catch up without the snapshot. */
const SNAPSHOT_TAKES_MS = 1000;

export const aSnapshotOfAnEarlierTerm = labTest<Raft>({
  id: 'D45',
  title: 'a snapshot that ends in an earlier term leaves the entries of the present term',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13, step 6' },
  guide:
    'Keep the later entries if termAt(log, lastIncludedIndex) is lastIncludedTerm. The term of the message and the last term of your log may both be later.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [follower = '', leader = ''] = except(cluster, old);
    const missed = put('x', 2);
    cutOff(cluster, follower);
    await agreeOn(cluster, missed, { by: [old, leader] });
    cluster.crash(old);
    await cluster.runFor(10);
    cluster.heal();
    // Two refusals are under way at once. The leader answers the first with the entry, and the second with its snapshot.
    const slow = { kind: 'rule', atMs: cluster.nowMs, verdict: 'delay' } as const;
    cluster.inject({ ...slow, message: 'AppendEntriesReply', byMs: 2 * HEARTBEAT_MS });
    cluster.inject({ ...slow, message: 'InstallSnapshot', byMs: SNAPSHOT_TAKES_MS });
    await leaderOf(cluster, { among: [leader] });
    stopClock(cluster, follower);
    // A correct leader may send other messages than this scene needs. Then the test passes.
    const hasEntry = (one: Message): boolean =>
      one.kind === 'AppendEntries' && carries(one, missed);
    if (!(await sendsSoon(cluster, leader, follower, hasEntry))) return;
    cluster.request(leader, { kind: 'take-snapshot' });
    if (!(await sendsSoon(cluster, leader, follower, ({ kind }) => kind === 'InstallSnapshot')))
      return;
    cluster.heal();
    lose(cluster, { message: 'InstallSnapshot' });
    const later = put('x', 3);
    propose(cluster, leader, later);
    await cluster.runFor(6 * HEARTBEAT_MS);
    // A leader may send no entries until its snapshot has a reply.
    if (!Chronicle.of(cluster).appliersOf(later).has(follower)) return;
    const index = cluster.outputs('applied').at(-1)?.data.index ?? 0;
    cluster.crash(leader);
    await cluster.runFor(HEARTBEAT_MS);
    // After a restart the follower does not know what is committed, so the snapshot is news to it.
    cluster.crash(follower);
    cluster.restart(follower);
    stopClock(cluster, follower);
    const restarted = cluster.eventCount;
    await cluster.runFor(SNAPSHOT_TAKES_MS);
    const got = gotIn(cluster, 'InstallSnapshot').find(({ event }) => event > restarted);
    if (got === undefined) return;
    const { term, lastIncludedIndex, lastIncludedTerm } = got.message;
    cluster.resume(follower);
    await expectLogReaches(
      cluster,
      follower,
      index,
      `${follower} applied index ${index} and restarted. In term ${term} it got a snapshot up to index ${lastIncludedIndex} with lastIncludedTerm ${lastIncludedTerm} (#${got.event})`,
    );
  },
});

/** Waits for a few heartbeats at most. Returns true as soon as `from` has sent `to` such a message. */
async function sendsSoon(
  cluster: RaftCluster,
  from: NodeId,
  to: NodeId,
  isWanted: (message: Message) => boolean,
): Promise<boolean> {
  const isSent = (): boolean =>
    cluster.sent((act) => act.node === from && act.to === to && isWanted(act.message)).length > 0;
  const untilMs = cluster.nowMs + 6 * HEARTBEAT_MS;
  while (!isSent() && cluster.nowMs < untilMs) await cluster.runFor(5);
  return isSent();
}
