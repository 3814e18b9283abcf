// A scene of part C: a cluster of one server. No other server has a copy of an entry that its disk loses.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { safetyInvariants } from '../invariants.ts';
import { raftCluster } from '../raft-cluster.ts';

/** More effects than a server needs to append an entry: some writes, a sync, the answer and the output. */
const MOST_EFFECTS = 6;

export const aloneAndCrashed = labTest<Raft>({
  id: 'C10',
  title: 'a cluster of one server keeps what it has answered, wherever it crashes',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2' },
  guide:
    'One server gets no replies, so it commits an entry as soon as it has synced it, also if a timer does the sync. The order is the same as ever: write, sync, and then answer and say ' +
    'what is applied. After a restart, one commit covers all earlier entries: apply them in a loop, which goes on after a no-op.',
  run: async (subject) => {
    for (let effects = 0; effects <= MOST_EFFECTS; effects++) {
      const cluster = raftCluster(subject, { servers: 1, invariants: safetyInvariants });
      await agreeOn(cluster, append('x', 'a'));
      cluster.crash('s1', { afterEffects: effects, ignoreTimers: true });
      const asked = propose(cluster, 's1', append('x', 'b'));
      await cluster.runFor(1);
      // If the handler had fewer effects, the planned crash has not happened. Then the server crashes now.
      if (cluster.isUp('s1')) {
        cluster.resume('s1');
        cluster.crash('s1');
      }
      cluster.restart('s1');
      await agreeOn(cluster, append('x', 'c'));
      const result = cluster.outputs('applied').at(-1)?.data.result;
      cluster.expect(
        asked.response?.kind !== 'applied' || result === 'abc',
        `s1 answered that b is appended to x (${asked.id}), crashed after ${effects} effects of that handler, and started again: now x is '${result}'`,
        cluster.outputs('applied').at(-1),
      );
    }
  },
});
