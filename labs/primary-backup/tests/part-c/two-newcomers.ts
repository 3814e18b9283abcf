import { labTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainOf, NEXT_CHAIN_WITHIN_MS } from '../chain.ts';
import { done, expectValue, put } from '../clients.ts';

const KEYS = ['x', 'y', 'z'];

export const twoNewcomers = labTest<PrimaryBackup>({
  id: 'C35',
  title: 'a new server behind another new one serves only when it has the whole state',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Extending a Chain' },
  guide:
    'A new server has joined only when it has the whole state. If the server before it passes something on while it is still copying, that is only a part.',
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
    }
  },
});
