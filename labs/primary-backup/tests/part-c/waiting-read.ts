// Part C: a read and then the state reach a new tail that has lost its place already.

import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { pairOfC } from '../pair.ts';
import { example } from '../test-kinds.ts';

export const waitingRead = example({
  id: 'C51',
  title: 'a new tail that gets the state after its lease has ended answers no read',
  reading: pairOfC.reading,
  guide:
    'First make C11 pass. Check the lease wherever a read is answered, also for reads that have waited for the state. The state itself gives no lease: only the answer to a ping does.',
  run: async (subject) => {
    const cluster = await pairOfC.begin(subject, 2);
    const hideTheNextChain = (): void => {
      cluster.partition(['s2', 'c1'], [MASTER, 'c2']);
      cluster.partition(['c1'], ['s1']);
    };
    await done(cluster, 'c2', put('x', 'old'));
    cluster.heal();
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['s1', 's2']] });
    await cluster.runFor(6 * PING_EVERY_MS);
    hideTheNextChain();
    await reachChain(cluster, ['s1'], `${MASTER} hears nothing from s2`);
    await done(cluster, 'c2', put('x', 'new'));
    const read = cluster.request('c1', get('x'));
    await cluster.runFor(PING_EVERY_MS / 2);
    cluster.heal();
    hideTheNextChain();
    await cluster.runFor(6 * PING_EVERY_MS);
    cluster.expect(
      !read.answered || read.response?.result === 'new',
      `c1 reaches only s2, and reads '${read.response?.result ?? ''}' from x. But s2 had lost its place while it waited for the state, and s1 had answered x ← new before c1 asked`,
      read,
    );
  },
});
