// A scene of part F: a client has to repeat a lost command while it gets further ones.

import { answeredUnderLoad, labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { ANSWER_WITHIN_MS, getDone } from '../client-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, raftCluster } from '../raft-cluster.ts';

export const aBusyClient = labTest<Raft>({
  id: 'F.17',
  title: 'a client asks again while further requests keep coming',
  reading: { work: 'ongaro-2014', section: '§6.2, Routing requests to the leader' },
  guide: 'Put a further request into the queue, and leave the timer of the open one alone.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants });
    await getDone(cluster, 'c1', put('x', 1));
    cutOff(cluster, 'c1');
    const asked = cluster.request('c1', put('x', 2));
    await cluster.runFor(15);
    cluster.heal();
    await answeredUnderLoad(cluster, asked, {
      request: (count) => put('y', count),
      everyMs: 20,
      withinMs: ANSWER_WITHIN_MS,
      situation: 'Its first message was lost',
    });
  },
});
