// A scene of part F: a retry arrives while its first try is in the leader's log, and is not committed.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { nameOf } from '../causes/client-steps.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append, put, told } from '../commands.ts';
import { cutOff, raftCluster } from '../raft-cluster.ts';

export const aRetryWaitsForTheCommit = labTest<Raft>({
  id: 'F.25',
  title: 'a retry gets no reply while its first try is only in the log',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'An entry in your log may still be overwritten. Answer a retry at once only if its command is applied, even if you know the result before, as for a put.',
  run: async (subject) => {
    for (const command of [put('x', 'b'), append('x', 'b')]) {
      const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
      // The client finds the leader, and will ask it first.
      await getDone(cluster, 'c1', put('x', 'a'));
      const leader = await agreeOn(cluster, put('y', 1));
      cutOff(cluster, leader, 'c1');
      const twice = { message: 'ClientCommand', verdict: 'duplicate' } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...twice });
      const since = cluster.eventCount;
      const asked = cluster.request('c1', command);
      await cluster.runFor(2 * HEARTBEAT_MS);
      const own = actsOf(cluster, leader, since);
      const first = gotIn(own, 'ClientCommand').find(
        ({ message }) => told(message.command) === told(command),
      );
      const reply = sentIn(own, 'ClientReply').find(
        ({ message }) => first && nameOf(message.session) === nameOf(first.message.session),
      );
      cluster.expect(
        reply === undefined,
        `${leader} reaches no other server, so ${told(command)} (#${first?.event}) is not committed. It still sent ClientReply for that command`,
        reply,
      );
      cluster.heal();
      await doneWith(cluster, asked, command);
    }
  },
});
