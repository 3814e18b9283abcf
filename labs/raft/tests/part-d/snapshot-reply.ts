// A scene of part D: a snapshot comes to a server whose log goes on with entries that the leader does not have.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

export const aSnapshotBeforeOldEntries = labTest<Raft>({
  id: 'D21',
  title: 'the reply to a snapshot does not acknowledge the entries after it',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'Reply with lastIncludedIndex as matchIndex, also if the snapshot brings nothing new. The entries that you keep after it may differ from those of the leader.',
  run: async (subject) => {
    for (const isOld of [false, true])
      await play(raftCluster(subject, { invariants: contractInvariants }), isOld);
  },
});

/** @param isOld whether the server has applied a command after the end of the snapshot */
async function play(cluster: RaftCluster, isOld: boolean): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  const by = except(cluster, old);
  for (const server of by) await ask(cluster, server, { kind: 'take-snapshot' });
  if (isOld) await agreeOn(cluster, put('y', 1));
  cutOff(cluster, old);
  // A server may acknowledge all that it knows to be committed.
  const applied = cluster.outputs('applied').findLast(({ node }) => node === old)?.data.index ?? 0;
  for (let count = 0; count < 8; count++) propose(cluster, old, put('lost', count));
  // The third leader begins among the lost entries. If it goes back over their whole term, it sends its snapshot.
  const second = await agreeOn(cluster, put('x', 2), { by });
  cluster.crash(second);
  cluster.restart(second);
  await agreeOn(cluster, put('x', 3), { by });
  cluster.heal();
  let compared = 0;
  await runUntilSeen(
    cluster,
    (act) => {
      if (act.node !== old || (act.kind !== 'sent' && act.kind !== 'delivered')) return false;
      const { message } = act;
      if (message.kind === 'InstallSnapshot')
        compared = Math.max(compared, message.lastIncludedIndex);
      if (act.kind !== 'sent') return false;
      return (
        message.kind === 'InstallSnapshotReply' ||
        (message.kind === 'AppendEntriesReply' && message.success)
      );
    },
    {
      withinMs: 20 * ELECTION_TIMEOUT_MAX_MS,
      what: `${old} accepts entries or a snapshot of the new leader`,
    },
  );
  for (const reply of cluster.sent(({ node }) => node === old)) {
    if (reply.message.kind !== 'InstallSnapshotReply') continue;
    const { matchIndex } = reply.message;
    cluster.expect(
      matchIndex <= Math.max(compared, applied),
      `${old} got a snapshot up to index ${compared}, and replied with matchIndex ${matchIndex}: no other server has its entry at that index`,
      reply,
    );
  }
  await agreeOn(cluster, put('x', 4));
}
