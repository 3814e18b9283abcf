// Scenes in which a follower gets entries that it has already, in its log or in its snapshot (§5.3, §7).

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, ask, latestLeader, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { expectLogReaches } from '../log-end.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** Long enough for a follower to catch up without the message. */
const LATE_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

/** Delays the n-th AppendEntries to a follower, and fails if its log is shorter when the message has arrived. */
async function expectKept(
  cluster: RaftCluster,
  { from, to: follower, nth }: { from: NodeId; to: NodeId; nth: number },
  meanwhile: () => Promise<unknown>,
): Promise<void> {
  const slow = { message: 'AppendEntries', from, to: follower, nth, verdict: 'delay' } as const;
  const began = cluster.eventCount;
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...slow, byMs: LATE_MS });
  await meanwhile();
  const late = cluster.sent(
    ({ event, node, to, message }) =>
      event > began && node === from && to === follower && message.kind === 'AppendEntries',
  )[nth - 1];
  if (late === undefined) return;
  await cluster.runFor(Math.max(0, late.atMs + LATE_MS - cluster.nowMs) + 6);
  const [arrival] = cluster.delivered(
    ({ node, sentBy }) => node === follower && sentBy === late.event,
  );
  if (arrival === undefined || latestLeader(cluster) === follower) return;
  const index =
    cluster.outputs('applied').findLast(({ node }) => node === follower)?.data.index ?? 0;
  const because = `${follower} has applied index ${index}. It got a late AppendEntries (#${arrival.event})`;
  await expectLogReaches(cluster, follower, index, because);
}

export const lateEntriesOfAnOldTerm = labTest<Raft>({
  id: 'B20',
  title: 'a late AppendEntries deletes nothing, also with an entry of an earlier term',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, AppendEntries RPC' },
  guide:
    'entries[i] belongs at index prevLogIndex + 1 + i. Compare its term with that of your entry at this index, and delete only if they differ.',
  run: async (subject) => {
    const steady = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(steady, put('x', 1));
    const [follower = ''] = except(steady, leader);
    await expectKept(steady, { from: leader, to: follower, nth: 1 }, async () => {
      for (const value of [2, 3]) await agreeOn(steady, put('x', value));
    });

    for (const nth of [2, 3]) {
      const cluster = raftCluster(subject, { invariants: contractInvariants });
      const [behind = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
      cutOff(cluster, behind);
      const old = await agreeOn(cluster, put('x', 2), { by: except(cluster, behind) });
      cluster.heal();
      cutOff(cluster, old);
      const [from = ''] = except(cluster, old, behind);
      await expectKept(cluster, { from, to: behind, nth }, () =>
        agreeOn(cluster, put('x', 3), { by: except(cluster, old) }),
      );
    }
  },
});

export const entriesInASnapshot = labTest<Raft>({
  id: 'D18',
  title:
    'entries that a follower has in its snapshot neither conflict nor keep it from catching up',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'Entries up to snapshotIndex are committed, so they match those of the leader. Accept a prevLogIndex before snapshotIndex, and skip the entries that the snapshot covers.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const [follower = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
    cluster.crash(follower);
    await agreeOn(cluster, put('x', 2), { by: except(cluster, follower) });
    cluster.restart(follower);
    await cluster.runUntil(() => Chronicle.of(cluster).appliersOf(put('x', 2)).has(follower), {
      withinMs: LEADER_WITHIN_MS,
      what: `${follower} catches up after its restart`,
    });
    // The acknowledgement is lost, so the leader goes on from an index that the follower has discarded.
    cutOff(cluster, follower);
    await ask(cluster, follower, { kind: 'take-snapshot' });
    await cluster.runFor(10);
    cluster.heal();
    const from = await agreeOn(cluster, put('x', 3));
    await expectKept(cluster, { from, to: follower, nth: 1 }, async () => {
      for (const value of [4, 5]) await agreeOn(cluster, put('x', value));
      await ask(cluster, follower, { kind: 'take-snapshot' });
      for (const value of [6, 7]) await agreeOn(cluster, put('x', value));
    });
  },
});
