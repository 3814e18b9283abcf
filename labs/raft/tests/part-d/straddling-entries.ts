// A scene of part D: an AppendEntries begins in the snapshot of a follower, and ends after its log.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, ask, latestLeader, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { msUntil } from '../held-requests.ts';
import { expectLogReaches } from '../log-end.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { compactBeforeTheRepair } from './covered-repair.ts';

/** Long enough for the follower to catch up after the next heartbeat. */
const LATE_MS = 3 * HEARTBEAT_MS + 20;

export const entriesAcrossASnapshot = labTest<Raft>({
  id: 'D36',
  title: 'a message that begins in the snapshot of a follower may bring new entries, too',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'If prevLogIndex is before snapshotIndex, skip only the entries that the snapshot covers. Append the others before you acknowledge them.',
  run: async (subject) => {
    await sendAcrossTheSnapshot(raftCluster(subject, { invariants }));
    await compactBeforeTheRepair(raftCluster(subject, { invariants }));
  },
});

async function sendAcrossTheSnapshot(cluster: RaftCluster): Promise<void> {
  const [follower = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
  cutOff(cluster, follower);
  const leader = await agreeOn(cluster, put('x', 2), { by: except(cluster, follower) });
  cluster.heal();
  const late = { message: 'AppendEntriesReply', from: follower, nth: 1, byMs: LATE_MS };
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...late, verdict: 'delay' });
  const what = `${follower} catches up`;
  const hasCaughtUp = (): boolean => Chronicle.of(cluster).appliersOf(put('x', 2)).has(follower);
  const { atMs } = await nextSent(cluster, follower, 'AppendEntriesReply', what);
  await cluster.runUntil(hasCaughtUp, { withinMs: LEADER_WITHIN_MS, what });
  // The acknowledgement and the next entry are lost. Then the late refusal makes the leader go back.
  cutOff(cluster, follower);
  const { response } = await ask(cluster, follower, { kind: 'take-snapshot' });
  propose(cluster, leader, put('x', 3));
  await cluster.runFor(msUntil(cluster, atMs + LATE_MS));
  const began = cluster.eventCount;
  cluster.heal();
  await cluster.runFor(2 * HEARTBEAT_MS);
  if (response?.kind !== 'snapshot-taken' || latestLeader(cluster) !== leader) return;
  const own = actsOf(cluster, follower, began);
  const got = gotIn(own, 'AppendEntries').find(
    ({ message }) =>
      message.prevLogIndex < response.index &&
      message.prevLogIndex + message.entries.length > response.index,
  );
  const reply = sentIn(own, 'AppendEntriesReply').findLast(({ message }) => message.success);
  if (got === undefined || reply?.message.success !== true) return;
  const { matchIndex } = reply.message;
  const because = `${follower} has a snapshot up to index ${response.index}, and got entries from index ${got.message.prevLogIndex + 1} on (#${got.event}). It acknowledged index ${matchIndex} (#${reply.event})`;
  await expectLogReaches(cluster, follower, matchIndex, because);
}
