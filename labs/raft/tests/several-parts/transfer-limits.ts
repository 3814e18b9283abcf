// Scenes about the limits of a transfer of leadership: when it ends, whom it may name, and which commands it stops.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, ask, LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { cutOff, except, raftCluster, serversOf } from '../raft-cluster.ts';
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
  title: 'a leader that hands over takes no commands of clients',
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
  },
});

const toANewcomer = labTest<Raft>({
  id: 'F2.25',
  title: 'a leader hands over to a server that was added, and that server hands back',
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
  },
});

export const transferLimits: Readonly<Record<'E3' | 'F2', readonly LabTest[]>> = {
  E3: [refusedForGood],
  F2: [clientsWaitToo, toANewcomer],
};
