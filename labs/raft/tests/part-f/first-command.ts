// A scene of part F: the first command of a client is overwritten, so no server has a session of that client.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, gotIn } from '../causes/steps.ts';
import { ANSWER_WITHIN_MS, doneWith } from '../client-scenes.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append, put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { succeed } from './late-retries.ts';

export const anOverwrittenFirstCommand = labTest<Raft>({
  id: 'F.28',
  title: 'a server that leads again takes the retry of a client without a session',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'First make F.15 pass. A command that you have appended may be overwritten, also the first one of a client. When you step down, forget which commands are under way.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    const old = await agreeOn(cluster, put('x', 'a'));
    const rest = except(cluster, old);
    // The client finds the leader, whose entries reach no other server.
    for (const to of rest) lose(cluster, { from: old, to });
    for (const server of [old, ...rest]) stopClock(cluster, server);
    const command = append('x', 'b');
    const asked = cluster.request('c1', command);
    await cluster.runUntil(() => gotIn(actsOf(cluster, old), 'ClientCommand').length > 0, {
      withinMs: ANSWER_WITHIN_MS,
      what: `c1 finds the leader ${old}`,
    });
    await cluster.runFor(HEARTBEAT_MS);
    cutOff(cluster, old, 'c1');
    for (const server of [old, ...rest]) cluster.resume(server);
    for (const value of [1, 2]) await agreeOn(cluster, put('y', value), { by: rest });
    cluster.heal();
    lose(cluster, { from: 'c1' });
    await succeed(cluster, old);
    cluster.heal();
    const result = await doneWith(cluster, asked, command);
    cluster.expect(
      result === 'ab',
      `c1 asked ${old} to append b to 'a', another leader overwrote that entry, and c1 answered '${result}'`,
      asked,
    );
  },
});
