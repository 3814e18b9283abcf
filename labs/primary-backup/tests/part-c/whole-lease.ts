// Part C: the master waits for the end of a lease, also if it looks just before that.

import { labTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { cutOff } from '../service.ts';

/** A new chain, a write and a read fit into one millisecond. */
const MESSAGE_MS = 0.125;

/** The tail pings this long after the timers of the other nodes. So its lease ends just after one of them fires. */
const SHIFT_MS = 2;

export const wholeLease = labTest<PrimaryBackup>({
  id: 'C34',
  title: 'the master does not replace a tail before its lease is over',
  reading: { work: 'lampson-1996', section: 'leases' },
  guide:
    'The tail counts on DEAD_AFTER_MS from its ping, so the master must wait at least that long after the ping arrived. Compare times: five ticks of a timer may be over after little more than four intervals.',
  run: async (subject) => {
    const network = { delayMs: MESSAGE_MS };
    const cluster = await chainOf(subject, { servers: 2, clients: 2, network, invariants });
    await done(cluster, 'c1', put('x', 'old'));
    const tickMs = (Math.ceil(cluster.nowMs / PING_EVERY_MS) + 1) * PING_EVERY_MS;
    cluster.inject({ kind: 'pause', node: 's2', atMs: tickMs - SHIFT_MS, forMs: 2 * SHIFT_MS });
    await cluster.runFor(4 * PING_EVERY_MS);
    cutOff(cluster, 's2', 'c1');
    await reachChain(cluster, ['s1'], `${MASTER} hears nothing from s2`);
    await done(cluster, 'c2', put('x', 'new'));
    const read = cluster.request('c1', get('x'));
    await cluster.runFor(PING_EVERY_MS);
    cluster.expect(
      !read.answered,
      `${MASTER} has replaced s2, and x holds 'new'. But s2 still counts on its lease, and c1 reads '${read.response?.result ?? ''}' there`,
      read,
    );
  },
});
