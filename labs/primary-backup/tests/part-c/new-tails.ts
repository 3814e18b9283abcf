// Part C: the chain that makes a server the tail arrives late, and the server loses its place soon after.

import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { pairOfC } from '../pair.ts';
import { cutOff, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const LATE_MS = 3 * PING_EVERY_MS;

/** The master is about to begin the chain s1 → s2. It does not hear s2 after that. */
async function replaceTheNewTail(cluster: Service, why: string): Promise<void> {
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: MASTER, to: 's2', delayMs: LATE_MS });
  await reachChain(cluster, ['s1', 's2'], why);
  cluster.cutOneWay('s2', MASTER);
  // By then s2 has the state, and the next chain has not begun.
  await cluster.runFor(LATE_MS + PING_EVERY_MS / 2);
  cutOff(cluster, 's2', 'c1');
  await reachChain(cluster, ['s1'], `${MASTER} hears nothing from s2`);
  await done(cluster, 'c2', put('x', 'new'));
  const read = cluster.request('c1', get('x'));
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.expect(
    read.response?.result !== 'old',
    `c1 reaches only s2, and reads 'old' from x, which holds 'new'. The chain that made s2 the tail reached it ${LATE_MS} ms late, and ${MASTER} has replaced it since`,
    read,
  );
}

export const newTails = example({
  id: 'C57',
  title: 'a server gets no lease by becoming the tail',
  reading: { work: 'lampson-1996', section: 'leases' },
  guide:
    'Only the answer to a ping gives a lease, and it counts from the time at which that ping was sent. A new chain or a new place gives none. So let every server keep its lease, also while it is not the tail.',
  run: async (subject) => {
    const shrinking = await chainOf(subject, { servers: 3, clients: 2, invariants });
    await done(shrinking, 'c1', put('x', 'old'));
    shrinking.crash('s3');
    await replaceTheNewTail(shrinking, 's3 has crashed');

    const growing = await pairOfC.begin(subject, 2);
    await done(growing, 'c1', put('x', 'old'));
    growing.heal();
    await replaceTheNewTail(growing, `${MASTER} hears s2 now`);
  },
});
