// Part B: two old copies come back to one retention site, one long after the other.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { lastChange, remove, replicas, write } from '../replicas.ts';
import { cycles } from '../sites.ts';

export const secondAwakening = labTest<AntiEntropy>({
  id: 'B27',
  title: 'a site that has awakened a certificate retains it again',
  reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
  guide:
    'First make B6 pass. An awakened certificate spreads for ACTIVE_MS. Then it is dormant again at all its retention sites, and the next old item awakens it again.',
  run: async (subject, { seed }) => {
    const cluster = replicas(subject, 3, { seed, invariants: RULES_OF_REPLICAS });
    for (const site of ['s2', 's3']) cluster.request(site, write('tea', 'old'));
    cluster.request('s1', remove('tea'), { atMs: cycles(0.5) });
    for (const [holder, away] of [
      ['s2', 's3'],
      ['s3', 's2'],
    ] as const) {
      cluster.partition(['s1'], ['s2'], ['s3']);
      await cluster.runFor(ACTIVE_MS + cycles(2.5));
      cluster.heal();
      cluster.partition(['s1', holder], [away]);
      await cluster.runUntil(() => lastChange(cluster, holder, 'tea')?.data.value === null, {
        withinMs: cycles(60),
        what: `the dormant certificate of s1 cancels the old copy of "tea" that ${holder} has`,
      });
    }
  },
});
