// Scenes about the limits of a transfer of leadership: when it ends, whom it may name, and what it does to commands and leases.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, ask, latestLeader, LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { cutOff, except, raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { changeMembers } from '../reconfiguration.ts';

const refusedForGood = labTest<Raft>({
  id: 'E3.11',
  title: 'a leader that has given a transfer up sends no TimeoutNow for it',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide: "Forget the target when you answer 'refused'. It may catch up later.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const [to = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
    cutOff(cluster, to);
    const leader = await agreeOn(cluster, put('x', 2), { by: except(cluster, to) });
    await ask(cluster, leader, { kind: 'transfer-leadership', to });
    const refused = cluster.eventCount;
    cluster.heal();
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    const [order] = cluster.sent(
      ({ event, message }) => event > refused && message.kind === 'TimeoutNow',
    );
    cluster.expect(
      order === undefined,
      `${leader} has given the transfer to ${to} up, and sends TimeoutNow when ${to} has caught up`,
      order,
    );
  },
});

const clientsWaitToo = labTest<Raft>({
  id: 'F2.24',
  title: 'a leader that hands over takes no commands of clients, and serves them again if it stays',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    "During a transfer, append nothing for a ClientCommand, as for 'propose'. Otherwise the target may never catch up.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('x', 1));
    const leader = await leaderOf(cluster);
    const [to = ''] = except(cluster, leader);
    cutOff(cluster, to);
    const transfer = cluster.request(leader, { kind: 'transfer-leadership', to });
    const command = put('x', 2);
    const asked = cluster.request('c1', command);
    await cluster.runUntil(() => transfer.answered, {
      withinMs: LEADER_WITHIN_MS,
      what: `${leader} gives the transfer to ${to} up, which cannot be reached`,
    });
    const [sent] = cluster.sent(
      ({ atMs, message }) =>
        atMs < cluster.nowMs && message.kind === 'AppendEntries' && carries(message, command),
    );
    cluster.expect(
      sent === undefined,
      `${leader} was handing over to ${to}, and appended ${told(command)} of c1`,
      sent,
    );
    await doneWith(cluster, asked, command);
    await readsWithoutALease(cluster, leader);
  },
});

/** The leader may have sent TimeoutNow. Then it has no lease for the rest of its term. */
async function readsWithoutALease(cluster: RaftCluster, leader: NodeId): Promise<void> {
  const began = cluster.eventCount;
  const read = cluster.request('c1', { kind: 'read', key: 'x', by: 'lease' });
  await cluster.runUntil(() => read.answered, {
    withinMs: LEADER_WITHIN_MS,
    what: `c1 answers a read by lease, after ${leader} has given its transfer up`,
    cause: () => {
      const own = actsOf(cluster, leader, began);
      const [at] = gotIn(own, 'ClientRead');
      const hasReplied = sentIn(own, 'ClientReply').some(
        ({ message }) => message.session.sequence === at?.message.session.sequence,
      );
      if (at === undefined || hasReplied || latestLeader(cluster) !== leader) return undefined;
      return {
        sentence: `${leader} still leads, got the ClientRead, and sent no ClientReply for it`,
        at,
        advice:
          'After TimeoutNow, a leader has no lease for the rest of its term. Without a lease, serve a read by lease like a read by index.',
      };
    },
  });
}

const toANewcomer = labTest<Raft>({
  id: 'F2.25',
  title:
    'a leader hands over to a server that was added, gets the lead back, and has a lease again',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide: 'Look for the target among the members of the latest configuration, not of the first one.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 1, invariants: contractInvariants });
    await agreeOn(cluster, put('x', 1));
    await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
    const leader = await agreeOn(cluster, put('x', 2), { by: [...serversOf(cluster), 'n1'] });
    const asked = await ask(cluster, leader, { kind: 'transfer-leadership', to: 'n1' });
    cluster.expect(
      asked.response?.kind === 'transferred',
      `n1 is a member with the whole log, and ${leader} answers the transfer to n1 with ${JSON.stringify(asked.response)}`,
      asked,
    );
    await agreeOn(cluster, put('x', 3), { by: cluster.nodes });
    const back = await ask(cluster, 'n1', { kind: 'transfer-leadership', to: leader });
    cluster.expect(
      back.response?.kind === 'transferred',
      `n1 has taken over, and answers the transfer back to ${leader} with ${JSON.stringify(back.response)}`,
      back,
      'A server that was added leads like any other, whatever its name is. Obey its TimeoutNow, too.',
    );
    await hasALeaseAgain(cluster, leader);
  },
});

async function hasALeaseAgain(cluster: RaftCluster, leader: NodeId): Promise<void> {
  // A careful leader lets the lease of the one before it run out.
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
  if (latestLeader(cluster) !== leader) return;
  const read = cluster.request(leader, { kind: 'read', key: 'x', by: 'lease' });
  await cluster.runFor(2);
  cluster.expect(
    read.response?.kind === 'applied',
    `${leader} sent TimeoutNow in an earlier term, and leads again. All followers answer its heartbeats, and it has no result for a read by lease after 2 ms`,
    read,
    'First make F2.4 pass. TimeoutNow ends the lease only for the rest of its term. If a field says that you have sent one, reset that field after each election.',
  );
}

export const transferLimits: Readonly<Record<'E3' | 'F2', readonly LabTest[]>> = {
  E3: [refusedForGood],
  F2: [clientsWaitToo, toANewcomer],
};
