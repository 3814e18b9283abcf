// Scenes that check the fields of a refused AppendEntries against given/messages.ts.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** A follower misses two commands, and catches up under the next leader. Returns that follower. */
async function catchUpUnderNextLeader(cluster: RaftCluster): Promise<NodeId> {
  const [behind = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
  const by = except(cluster, behind);
  cutOff(cluster, behind);
  await agreeOn(cluster, put('x', 2), { by });
  const old = await agreeOn(cluster, put('x', 3), { by });
  cluster.heal();
  cutOff(cluster, old);
  await agreeOn(cluster, put('x', 4), { by: except(cluster, old) });
  return behind;
}

function expectFirstMissingIndex(cluster: RaftCluster, behind: NodeId): void {
  let last = 0;
  for (const act of cluster.sent(({ node }) => node === behind)) {
    const { message } = act;
    if (message.kind !== 'AppendEntriesReply') continue;
    if (message.success) {
      last = Math.max(last, message.matchIndex);
      continue;
    }
    const { prevLogIndex = 0, conflictIndex } = message;
    // The follower may have an entry of its own there, if it has led.
    const hasLed = cluster.outputs('elected').some(({ node }) => node === behind);
    // A program in another language may write null for an absent field.
    if (hasLed || prevLogIndex <= last || typeof conflictIndex !== 'number') continue;
    cluster.expect(
      conflictIndex === last + 1,
      `${behind} has accepted entries up to index ${last}, and refused prevLogIndex ${prevLogIndex} with conflictIndex ${conflictIndex} instead of ${last + 1}`,
      act,
    );
  }
}

export const theFirstMissingIndex = labTest<Raft>({
  id: 'B21',
  title: 'the conflictIndex of a follower with a short log is the first index that it lacks',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3, its last paragraphs' },
  guide: 'If your log has no entry at prevLogIndex, conflictIndex is lastIndex(log) + 1.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    expectFirstMissingIndex(cluster, await catchUpUnderNextLeader(cluster));
  },
});

export const aMissingIndexAfterASnapshot = labTest<Raft>({
  id: 'D46',
  title: 'the conflictIndex of a short log counts the entries in the snapshot',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'If your log ends before prevLogIndex, conflictIndex is lastIndex(log) + 1. After a snapshot, log.entries.length is less than the last index.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 0));
    for (const server of except(cluster, leader))
      await ask(cluster, server, { kind: 'take-snapshot' });
    expectFirstMissingIndex(cluster, await catchUpUnderNextLeader(cluster));
  },
});

export const aRefusalHasTheRound = labTest<Raft>({
  id: 'F2.17',
  title: 'a follower whose log does not match still copies the round into its reply',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Copy round into every reply to an AppendEntries of your term. A refusal confirms the leader, too.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const behind = await catchUpUnderNextLeader(cluster);
    for (const { event, message: request } of cluster.delivered(({ node }) => node === behind)) {
      if (request.kind !== 'AppendEntries' || typeof request.round !== 'number') continue;
      const reply = cluster.sent((act) => act.event === event).at(-1);
      if (reply?.message.kind !== 'AppendEntriesReply' || reply.message.term !== request.term)
        continue;
      cluster.expect(
        typeof reply.message.round === 'number',
        `${behind} got an AppendEntries of its own term with round ${request.round}, and replied without a round`,
        reply,
      );
    }
  },
});
