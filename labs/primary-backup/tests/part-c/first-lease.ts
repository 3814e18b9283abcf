// Part C: a lease ends on time, to the millisecond.

import { DEAD_AFTER_MS, MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { latestChain, NEXT_CHAIN_WITHIN_MS } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { cutOff } from '../service.ts';
import { example } from '../test-kinds.ts';

/** A new chain, a write and a read fit into one millisecond. */
const MESSAGE_MS = 0.125;

export const firstLease = example({
  id: 'C26',
  title: 'on a fast network, the first lease of a tail is over when the next chain begins',
  reading: { work: 'lampson-1996', section: 'leases' },
  guide:
    'A lease ends DEAD_AFTER_MS after the tail sent a ping that the master has answered. No other message of the master makes it longer. At each read, also of a key without a value, compare this.now() with that end: a lease may end between two ticks of a timer.',
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: {
        [MASTER]: 'master',
        s1: 'server-in-chain',
        s2: 'server-in-chain',
        c1: 'client-of-chain',
        c2: 'client-of-chain',
      },
      network: { delayMs: MESSAGE_MS },
      invariants,
    });
    const servers = (): readonly string[] => latestChain(cluster)?.data.servers ?? [];
    const reachLength = (length: number, what: string): Promise<unknown> =>
      cluster.runUntil(() => servers().length === length, {
        withinMs: 2 * NEXT_CHAIN_WITHIN_MS,
        what,
      });
    await reachLength(2, `${MASTER} begins a chain of both servers`);
    const [, tail = ''] = servers();
    cluster.cutOneWay(tail, MASTER);
    // A timer or a ping waits for the end of this pause, the first moment at which the master may take the tail out.
    const atMs = cluster.nowMs + DEAD_AFTER_MS - PING_EVERY_MS;
    cluster.inject({ kind: 'pause', atMs, node: MASTER, forMs: PING_EVERY_MS });
    await cluster.runFor(2 * PING_EVERY_MS);
    cutOff(cluster, tail, 'c1');
    await reachLength(1, `${MASTER} begins a chain without ${tail}, from which it hears nothing`);
    await done(cluster, 'c2', put('x', 'new'));
    cluster.request('c1', get('x'), { atMs: cluster.nowMs + MESSAGE_MS / 2 });
    await cluster.runFor(PING_EVERY_MS);
    expectLinearizable(cluster);
  },
});
