// Scenes about a server that the latest configuration leaves out (dissertation §4.1, §4.2.2).

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { type Asked, cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { changeMembers, membershipInvariants } from '../reconfiguration.ts';

const invariants = [...contractInvariants, ...membershipInvariants];

/** A leader of four servers reaches only one follower, and is asked to remove that follower. */
async function removeTheOnlyOneInReach(
  subject: Subject<Raft>,
): Promise<{ cluster: RaftCluster; leader: NodeId; removed: NodeId; removal: Asked }> {
  const cluster = raftCluster(subject, { servers: 4, invariants });
  const leader = await agreeOn(cluster, put('x', 1));
  const [removed = ''] = except(cluster, leader);
  cutOff(cluster, leader, removed);
  const removal = cluster.request(leader, { kind: 'remove-server', server: removed });
  return { cluster, leader, removed, removal };
}

const commitsNothing = labTest<Raft>({
  id: 'E2.20',
  title: 'a follower that is being removed does not count for a commit',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'A leader may go on sending to a server that it removes. To commit, it counts only the members of the latest configuration.',
  run: async (subject) => {
    const { cluster, leader, removed, removal } = await removeTheOnlyOneInReach(subject);
    await cluster.runFor(2 * HEARTBEAT_MS);
    const [committed] = cluster
      .outputs('reconfigured')
      .filter(({ data }) => !data.members.includes(removed));
    cluster.expect(
      committed === undefined && removal.response?.kind !== 'reconfigured',
      `${leader} reaches only ${removed}, and committed the removal of ${removed}. Of the three members that remain, only ${leader} has that entry`,
      committed ?? removal,
    );
  },
});

const ownVote = labTest<Raft>({
  id: 'E2.21',
  title: 'a candidate that is being removed does not count its own vote',
  reading: { work: 'ongaro-2014', section: '§4.2.2' },
  guide:
    'Count only the votes of the members of your latest configuration. If it leaves you out, your own vote does not count.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 4, invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [voter = ''] = except(cluster, old);
    cutOff(cluster, old);
    cluster.request(old, { kind: 'remove-server', server: old });
    // A leader may collect entries for a while before it writes them.
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.crash(old);
    cluster.restart(old);
    cluster.heal();
    cutOff(cluster, old, voter);
    const before = cluster.eventCount;
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    const won = cluster
      .outputs('elected')
      .find(({ node, event }) => node === old && event > before);
    cluster.expect(
      won === undefined,
      `${old} is removing itself, and was elected though it reaches only ${voter}: one of the three members that remain`,
      won,
    );
  },
});

const addedAgain = labTest<Raft>({
  id: 'E2.22',
  title: 'a server that was removed can be added again',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'A removal is not for ever. The leader replicates to every member of its latest configuration, and a removed server goes on answering it.',
  run: async (subject) => {
    for (const isLeader of [false, true]) {
      const cluster = raftCluster(subject, { invariants });
      const leader = await agreeOn(cluster, put('x', 1));
      const [server = ''] = isLeader ? [leader] : except(cluster, leader);
      await changeMembers(cluster, { kind: 'remove-server', server });
      await agreeOn(cluster, put('x', 2), { by: except(cluster, server) });
      await changeMembers(cluster, { kind: 'add-server', server });
      await agreeOn(cluster, put('x', 3));
    }
  },
});

export const removedMembers: readonly LabTest[] = [commitsNothing, ownVote, addedAgain];

export const aRemovedFollowerConfirmsNothing = labTest<Raft>({
  id: 'F2.22',
  title: 'a follower that is being removed does not confirm a read',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'A leader may go on sending to a server that it removes. For a read, it counts only the replies of the members of the latest configuration.',
  run: async (subject) => {
    const { cluster, leader, removed } = await removeTheOnlyOneInReach(subject);
    await cluster.runFor(HEARTBEAT_MS);
    const read = cluster.request(leader, { kind: 'read', key: 'x', by: 'index' });
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.expect(
      read.response?.kind !== 'applied',
      `${leader} reaches only ${removed}, which it is removing, and answered a read. The other two members could have elected a leader`,
      read,
    );
  },
});
