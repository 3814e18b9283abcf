// A scene of part F2 in which the members change while a read waits (dissertation §6.4).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

export const aReadDuringAChange = labTest<Raft>({
  id: 'F2.15',
  title: 'a waiting read is answered when the only follower is removed',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'A leader that is the only member gets no more replies. Check the waiting reads also when commitIndex grows.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 2, invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, leader);
    cutOff(cluster, follower);
    const read = cluster.request(leader, { kind: 'read', key: 'x', by: 'index' });
    cluster.request(leader, { kind: 'remove-server', server: follower });
    await cluster.runUntil(() => read.answered, {
      withinMs: 5 * ELECTION_TIMEOUT_MAX_MS,
      what: `${leader} answers or refuses the read that waited for ${follower}`,
    });
  },
});
