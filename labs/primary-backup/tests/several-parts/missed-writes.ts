// Parts B and C: a server that returns may get only the writes that it has missed, but it needs all of those.

import type { LabTest, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf } from '../chain.ts';
import { done, expectValue, put } from '../clients.ts';
import { join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { invariants } from '../part-b.ts';
import { cutOff, service, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const SERVERS = ['s1', 's2', 's3'];

function connectOnly(cluster: Service, ...servers: readonly NodeId[]): void {
  cluster.heal();
  for (const server of SERVERS) if (!servers.includes(server)) cutOff(cluster, server);
}

async function serveAlone(pair: Pair, cluster: Service, server: NodeId): Promise<void> {
  connectOnly(cluster, server);
  await pair.reach(cluster, server, null, `${pair.decider} hears no other server`);
}

async function serveBoth(
  pair: Pair,
  cluster: Service,
  first: NodeId,
  second: NodeId,
): Promise<void> {
  connectOnly(cluster, first, second);
  await join(pair, cluster, first, second);
}

/** The events while s2 is away. `play` writes 'new' to y, and returns the server that serves alone in the end. */
interface Absence {
  readonly story: string;
  readonly advice: string;
  play(pair: Pair, cluster: Service): Promise<NodeId>;
}

async function handOverToS3(pair: Pair, cluster: Service): Promise<NodeId> {
  await serveBoth(pair, cluster, 's1', 's3');
  await serveAlone(pair, cluster, 's3');
  await done(cluster, 'c1', put('y', 'new'));
  return 's3';
}

const ABSENCES: readonly Absence[] = [
  {
    story: 's2 got a part again, and lost it before any message of s1 arrived',
    advice: 'count a copy only when s2 has confirmed it.',
    play: async (pair, cluster) => {
      connectOnly(cluster, 's1', 's2');
      cluster.cutOneWay('s1', 's2');
      await pair.reach(cluster, 's1', 's2', `${pair.decider} hears s2 again`);
      await cluster.runFor(2 * PING_EVERY_MS);
      await serveAlone(pair, cluster, 's1');
      await done(cluster, 'c1', put('y', 'new'));
      return 's1';
    },
  },
  {
    story: 's3 followed s1 for a while',
    advice: 'keep them for each server: s2 still lacks what s3 has confirmed.',
    play: async (pair, cluster) => {
      await serveBoth(pair, cluster, 's1', 's3');
      await done(cluster, 'c1', put('y', 'new'));
      await serveAlone(pair, cluster, 's1');
      return 's1';
    },
  },
  {
    story: 's3 copied the state of s1, and took over',
    advice: 'include those that s3 got with its own copy.',
    play: handOverToS3,
  },
  {
    story: 's3 took over from s1, and s1 from s3',
    advice: 'include those from the time in which s1 itself was away.',
    play: async (pair, cluster) => {
      await handOverToS3(pair, cluster);
      await serveBoth(pair, cluster, 's3', 's1');
      await serveAlone(pair, cluster, 's1');
      return 's1';
    },
  },
];

const returnAfterChanges = (
  id: string,
  pair: Pair,
  begin: (subject: Subject<PrimaryBackup>) => Service | Promise<Service>,
): LabTest =>
  example({
    id,
    title: `a server that returns after several ${pair.decision}s gets every write that it has missed`,
    reading: pair.reading,
    guide:
      'A server that returns needs the state again, whatever part it had before. The simplest copy has the whole state, and replaces all that the server had.',
    run: async (subject) => {
      for (const absence of ABSENCES) {
        const cluster = await begin(subject);
        await serveAlone(pair, cluster, 's1');
        await serveBoth(pair, cluster, 's1', 's2');
        for (const key of ['x', 'y']) await done(cluster, 'c1', put(key, 'old'));
        await serveAlone(pair, cluster, 's1');
        await done(cluster, 'c1', put('x', 'new'));
        const last = await absence.play(pair, cluster);
        await serveBoth(pair, cluster, last, 's2');
        cluster.crash(last);
        const why = `c1 wrote it while s2 was away. In that time, ${absence.story}. Then s2 returned, and took over from ${last}`;
        const advice = `s2 needs a new copy of the state. If you send only the writes that it has missed, ${absence.advice}`;
        for (const key of ['x', 'y'])
          await expectValue(cluster, 'c1', key, 'new', why, (result) =>
            result === 'old' ? advice : undefined,
          );
      }
    },
  });

export const missedWrites = {
  B: returnAfterChanges('B59', pairOfB, (subject) =>
    service(subject, { servers: 3, clients: 1, invariants }),
  ),
  C: returnAfterChanges('C52', pairOfC, (subject) =>
    chainOf(subject, { servers: 1, idle: 2, clients: 1, invariants: chainRules }),
  ),
};
