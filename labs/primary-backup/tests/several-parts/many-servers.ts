// Parts B to D: no node may count on a certain number of servers.

import { explained } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf } from '../chain.ts';
import { done, expectValue, put } from '../clients.ts';
import { leaveTimeToCopy } from '../copy.ts';
import { MANY_EVENTS } from '../long-runs.ts';
import { invariants } from '../part-b.ts';
import { reachOnly, registers } from '../part-d.ts';
import { latestView, NEXT_VIEW_WITHIN_MS, service, type Service, settleAs } from '../service.ts';
import { storeOfB, storeOfC, storeOfD } from '../stores.ts';
import { wrongServer } from '../causes/wrong-server.ts';
import { example } from '../test-kinds.ts';

/** Some of the names have two digits. */
const SERVERS = 11;

/** A chain grows by one server at a time, so a longer one costs many events. */
const IN_A_CHAIN = 6;

/** The backup crashes again and again, until each idle server has had that part. s11 is down already. */
async function useUpTheIdle(cluster: Service): Promise<void> {
  const idle = new Set(cluster.nodesOf('server').slice(0, -2));
  const backup = (): NodeId => latestView(cluster)?.data.backup ?? '';
  while (idle.size > 0) {
    await cluster.runUntil(() => idle.has(backup()), {
      withinMs: NEXT_VIEW_WITHIN_MS,
      what: `${VIEW_SERVICE} makes an idle server the backup of s10`,
      cause: () => ({
        sentence: `${SERVERS - 1 - idle.size} of ${SERVERS} servers have crashed, one after the other. Still alive and idle: ${[...idle].join(', ')}`,
        at: latestView(cluster),
        advice:
          'The search for a backup has to look at every server that has pinged, however many dead ones come first. The next view also waits until a ping of the primary names the present one.',
      }),
    });
    idle.delete(backup());
    cluster.crash(backup());
  }
}

const lastServers = example({
  id: 'B54',
  title:
    'the last two of eleven servers serve as primary and backup, and each other one is backup in turn',
  reading: storeOfB.reading,
  guide:
    'A cluster may have any number of servers. Take their names from the pings and the view, and not from a list of your own.',
  run: async (subject) => {
    const cluster = service(subject, {
      servers: SERVERS,
      clients: 1,
      invariants,
      maxEvents: MANY_EVENTS,
    });
    await settleAs(cluster, 's11', 's10');
    await leaveTimeToCopy(cluster);
    await done(cluster, 'c1', put('x', 'a'));
    cluster.crash('s11');
    await expectValue(cluster, 'c1', 'x', 'a', 's10 was the backup when c1 wrote it');
    await useUpTheIdle(cluster);
  },
});

const longChain = example({
  id: 'C49',
  title: 'a chain of six servers serves, and so does its tail alone',
  reading: storeOfC.reading,
  guide:
    'A chain may have any number of servers, and all but one may fail. Take their names from the pings and the chain, and not from a list of your own.',
  run: async (subject) => {
    const cluster = await chainOf(subject, {
      servers: IN_A_CHAIN,
      clients: 1,
      invariants: chainRules,
    });
    await done(cluster, 'c1', put('x', 'a'));
    await expectValue(cluster, 'c1', 'x', 'a', 'c1 wrote it');
    // The master has to hear that the tail has the state.
    await cluster.runFor(2 * PING_EVERY_MS);
    for (const server of cluster.nodesOf('server-in-chain').slice(0, -1)) cluster.crash(server);
    await done(cluster, 'c1', put('y', 'b'), ': only the tail is left, and it has the state');
    await expectValue(cluster, 'c1', 'x', 'a', 'the tail had it when the others crashed');
  },
});

const largeMajorities = example({
  id: 'D28',
  title: 'six of eleven servers are a majority, and five are not',
  reading: storeOfD.reading,
  guide:
    "A cluster may have any number of servers. Ask all of this.peers whose name begins with 's', and wait for more than half of them.",
  run: async (subject) => {
    const cluster = registers(subject, { servers: SERVERS });
    const servers = cluster.nodesOf('server-with-register');
    reachOnly(cluster, ...servers.slice(0, 6));
    await done(cluster, 'c1', put('x', 'a'), ': it reaches six of eleven servers');
    reachOnly(cluster, ...servers.slice(-6));
    await expectValue(cluster, 'c2', 'x', 'a', 'c2 reaches six of eleven servers, and one has it');
    reachOnly(cluster, ...servers.slice(0, 5));
    const write = cluster.request('c1', put('x', 'b'));
    await cluster.runFor(4 * PING_EVERY_MS);
    cluster.expect(
      !write.answered,
      'c1 reaches five of eleven servers, and has answered x ← b',
      write,
    );
  },
});

export const manyServers = {
  B: explained([lastServers], wrongServer),
  C: explained([longChain], wrongServer),
  D: largeMajorities,
};
