// A scene of part F in which a client has to leave a server that still answers (dissertation §6.2).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { ANSWER_WITHIN_MS, getDone } from '../client-scenes.ts';
import { leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

export const aClientMovesOn = labTest<Raft>({
  id: 'F.12',
  title:
    'a client leaves a server that is down or knows no leader, and numbers its commands without gaps',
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
    await passThreeServers(
      raftCluster(subject, { servers: 7, clients: 1, invariants: contractInvariants }),
    );
  },
});

/** The first three of seven servers are down, so no redirect leads the client from them to the others. */
async function passThreeServers(cluster: RaftCluster): Promise<void> {
  const down = ['s1', 's2', 's3'];
  await cluster.runFor(1);
  for (const server of down) cluster.crash(server);
  // The client's first guess fails, even if it is right.
  cutOff(cluster, 'c1');
  const asked = cluster.request('c1', put('x', 1));
  await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
  await leaderOf(cluster, { among: except(cluster, ...down) });
  cluster.heal();
  const healed = cluster.eventCount;
  await cluster.runUntil(() => asked.response?.kind === 'done', {
    // A client may draw its servers at random.
    withinMs: 2 * ANSWER_WITHIN_MS,
    what: `c1 gets x ← 1 done while ${down.join(', ')} are down`,
    cause: () => {
      const tries = cluster.sent(({ node, event }) => node === 'c1' && event > healed);
      const at = tries.at(-1);
      if (at === undefined || tries.some(({ to }) => !down.includes(to))) return undefined;
      return {
        sentence: 'Since the network healed, c1 has asked only servers that are down',
        at,
        advice:
          'After each timeout, ask another server of firstMembers(this.peers), so that each one has its turn. A cluster may have more than three.',
      };
    },
  });
}
