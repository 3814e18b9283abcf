// A scene of part F in which a client has to leave a server that still answers (dissertation §6.2).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { getDone } from '../client-scenes.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const aClientMovesOn = labTest<Raft>({
  id: 'F.12',
  title: 'a client leaves a server that knows no leader, and numbers its commands without gaps',
  reading: { work: 'ongaro-2014', section: '§6.2, Routing requests to the leader' },
  guide:
    'If a ClientRedirect names no leader, or no answer comes, ask another server. Make sure that it is another one, in a cluster of any size.',
  run: async (subject) => {
    for (const servers of [3, 4]) {
      const cluster = raftCluster(subject, { servers, clients: 1, invariants: contractInvariants });
      await getDone(cluster, 'c1', put('x', 1));
      const old = await leaderOf(cluster);
      const rest = except(cluster, old);
      // The client still reaches all servers. After its restart, the old leader knows no leader.
      cluster.partition([old], rest);
      cluster.crash(old);
      cluster.restart(old);
      await leaderOf(cluster, { among: rest });
      await getDone(cluster, 'c1', put('x', 2));
      let last = 0;
      for (const act of cluster.sent()) {
        if (act.message.kind !== 'ClientCommand') continue;
        const { sequence } = act.message.session;
        cluster.expect(
          sequence <= last + 1,
          `c1 sent sequence number ${sequence}, and has not used ${last + 1}`,
          act,
          'The sequence number begins at 1, and grows by one with each new request.',
        );
        last = sequence;
      }
    }
  },
});
