import { labTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, NEXT_CHAIN_WITHIN_MS } from '../chain.ts';
import { done, expectValue, put } from '../clients.ts';

/** Long enough for a restarted server to lose its place, get a new one, and copy the state. */
const LATE_MS = 2 * NEXT_CHAIN_WITHIN_MS;

export const latePing = labTest<PrimaryBackup>({
  id: 'C25',
  title: 'a late ping from before its restart does not cost a server its new place',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Coping with Server Failures' },
  guide:
    'The master must not take a ping of an earlier life for another restart. Remember the lives that have ended, or name each life by the time of its start.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 2, clients: 1, invariants });
    await done(cluster, 'c1', put('x', 'a'));
    const [atMs, forMs] = [cluster.nowMs, 2 * PING_EVERY_MS];
    cluster.inject({ kind: 'link', atMs, forMs, from: 's2', to: MASTER, delayMs: LATE_MS });
    cluster.inject({ kind: 'crash', atMs: atMs + forMs, forMs, node: 's2' });
    await cluster.runFor(LATE_MS - 1);
    cluster.crash('s1');
    await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
    await expectValue(
      cluster,
      'c1',
      'x',
      'a',
      `s2 restarted long before s1 crashed, and then ${MASTER} got pings from before that restart`,
    );
  },
});
