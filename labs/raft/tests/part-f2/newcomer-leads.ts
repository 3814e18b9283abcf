// A scene of part F2 in which the leader of a client is not in the first configuration (dissertation §6.2).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { ANSWER_WITHIN_MS } from '../client-scenes.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { raftCluster, serversOf } from '../raft-cluster.ts';
import { changeMembers } from '../reconfiguration.ts';

export const aNewcomerLeads = labTest<Raft>({
  id: 'F2.18',
  title: 'after a timeout, a client still finds a leader that joined as a newcomer',
  reading: { work: 'ongaro-2014', section: '§6.2, Routing requests to the leader' },
  guide:
    'firstMembers(…) has no newcomers. Ask the leader that a ClientRedirect names, also if the redirect answers a retry.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      newcomers: 1,
      clients: 1,
      invariants: contractInvariants,
    });
    const by = [...serversOf(cluster), 'n1'];
    await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
    const old = await agreeOn(cluster, put('x', 1), { by });
    for (const from of serversOf(cluster)) lose(cluster, { from, message: 'RequestVote' });
    cluster.crash(old);
    cluster.restart(old);
    await agreeOn(cluster, put('x', 2), { by, among: ['n1'] });
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, from: 'c1', verdict: 'drop', forMs: 10 });
    const read = cluster.request('c1', { kind: 'read', key: 'x', by: 'index' });
    await cluster.runUntil(() => read.response?.kind === 'done', {
      withinMs: ANSWER_WITHIN_MS,
      what: 'c1, whose first try was lost, finds the leader n1 and answers the read',
    });
  },
});
