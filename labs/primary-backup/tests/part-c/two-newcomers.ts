import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainOf, NEXT_CHAIN_WITHIN_MS, reachChain } from '../chain.ts';
import { ANSWER_WITHIN_MS, answerTo, done, expectValue, put } from '../clients.ts';
import type { Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const KEYS = ['x', 'y', 'z'];

/** Long enough for a new tail to ask for the state again, and to get it. */
const LATE_MS = 2 * ANSWER_WITHIN_MS;

/** The first messages of the new tail s2 reach s1 when s2 has long had the state, and lacks a later write. */
async function askLate(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 1, idle: 1, clients: 1 });
  cluster.heal();
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 's2', to: 's1', delayMs: LATE_MS });
  await reachChain(cluster, ['s1', 's2'], 's2 pings as well now');
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  await done(cluster, 'c1', put('x', 'a'), ', though the first messages of s2 to s1 are late');
  cluster.cutOneWay('s1', 's2');
  const write = cluster.request('c1', put('x', 'b'));
  await cluster.runFor(LATE_MS);
  cluster.heal();
  const after =
    ' once the network has healed. While that write could not get to s2, the messages reached s1 that s2 had sent when it was new';
  await answerTo(cluster, write, after);
  await expectValue(cluster, 'c1', 'x', 'b', `c1 was told so${after}`);
}

/** In a run without restarts, a server gets its place in a chain if the chain before lacks it. */
function expectPlacesNamed(cluster: Service): void {
  const chains = cluster.outputs('chain').map(({ data }) => data);
  for (const joined of cluster.outputs('joined')) {
    const { node, data } = joined;
    const places = chains
      .filter(
        ({ servers }, at) => servers.includes(node) && !chains[at - 1]?.servers.includes(node),
      )
      .map(({ number }) => number);
    cluster.expect(
      places.includes(data.chain),
      `${node} outputs 'joined' for chain ${data.chain}, but got its place in chain ${places.join(' and ')}`,
      joined,
      'That output names the chain in which the server got its place, also if a later chain has begun since. Let the master send that number with each member of a chain.',
    );
  }
}

export const twoNewcomers = example({
  id: 'C35',
  title:
    'a new server misses no write, behind another new one or after a late request for the state',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Extending a Chain' },
  guide:
    'A new server has joined only when it has the whole state. If the server before it passes something on while it is still copying, that is only a part. ' +
    'A server that sends its state keeps its list Sent: the next server may have taken an earlier copy, and ignore this one.',
  run: async (subject) => {
    for (const nth of [2, 3]) {
      const cluster = await chainOf(subject, { servers: 1, idle: 2, clients: 1 });
      for (const key of KEYS) await done(cluster, 'c1', put(key, 'a'));
      // s2 gets its place and no state. A master may give s3 its place meanwhile, or wait.
      for (const unheard of [['s3'], []]) {
        cluster.heal();
        cluster.cutOneWay('s1', 's2');
        for (const server of unheard) cluster.cutOneWay(server, MASTER);
        await cluster.runFor(4 * PING_EVERY_MS);
      }
      cluster.heal();
      const lost = { from: 's2', to: 's3', nth, verdict: 'drop' } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...lost });
      await cluster.runUntil(() => cluster.outputs('joined').some(({ node }) => node === 's3'), {
        withinMs: 3 * NEXT_CHAIN_WITHIN_MS,
        what: 's2 gets the state from s1, and s3 gets it from s2 and outputs joined',
      });
      // For a while, s3 has only what it had when it joined.
      const forMs = 4 * PING_EVERY_MS;
      cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['s2', 's3']], forMs });
      for (const key of KEYS.toReversed())
        await expectValue(cluster, 'c1', key, 'a', 'c1 wrote that before s2 and s3 came');
      expectPlacesNamed(cluster);
    }
    await askLate(subject);
  },
});
