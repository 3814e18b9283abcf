// Parts B and C: the name of one server begins with that of another.

import type { LabTest } from '@netsplit/harness';
import { done, expectValue, put } from '../clients.ts';
import { join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { example } from '../test-kinds.ts';

const SERVERS = Array.from({ length: 11 }, (_, at) => `s${at + 1}`);

const ROLES = {
  view: { decider: 'view-service', server: 'server', client: 'client' },
  chain: { decider: 'master', server: 'server-in-chain', client: 'client-of-chain' },
};

const twoServers = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: 's1 and s11 are two servers, and each takes over from the other',
    reading: pair.reading,
    guide:
      "Compare whole names. On a text, startsWith and includes find 's1' in 's11', so keep names in a list and do not join them.",
    run: async (subject) => {
      const roles = ROLES[pair.decision];
      const nodes = {
        [pair.decider]: roles.decider,
        ...Object.fromEntries(SERVERS.map((server) => [server, roles.server])),
        c1: roles.client,
      };
      for (const [first, second] of [
        ['s1', 's11'],
        ['s11', 's1'],
      ] as const) {
        const cluster = subject.cluster({ nodes, network: { delayMs: 5 } });
        const others = SERVERS.filter((server) => server !== first);
        for (const server of others) cluster.cutOneWay(server, pair.decider);
        await pair.reach(cluster, first, null, `${pair.decider} hears no other server`);
        for (const server of others) if (server !== second) cluster.crash(server);
        await done(cluster, 'c1', put('x', 'a'));
        cluster.heal();
        await join(pair, cluster, first, second);
        await done(cluster, 'c1', put('x', 'b'));
        cluster.crash(first);
        await expectValue(cluster, 'c1', 'x', 'b', `${second} followed ${first} when c1 wrote it`);
      }
    },
  });

export const similarNames = { B: twoServers('B63', pairOfB), C: twoServers('C56', pairOfC) };
