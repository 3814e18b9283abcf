// Part B: a key is written again while its certificate is under way.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { read, remove, replicas, text, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay } from './pairs.ts';

export const overtakenCertificate = labTest<AntiEntropy>({
  id: 'B25',
  title: 'a certificate that arrives after its time does not cancel a newer item',
  reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
  guide:
    'First make B1 pass. When a certificate arrives, compare the stamps before you look at its age. A late certificate cancels only older items, like an active one.',
  run: async (subject, { seed }) => {
    const cluster = replicas(subject, 2, { seed, invariants: RULES_OF_REPLICAS });
    delay(cluster, { message: 'update', from: 's1', forMs: cycles(1.5) }, ACTIVE_MS + cycles(2));
    cluster.request('s1', remove('tea'), { atMs: cycles(0.5) });
    const written = cluster.request('s2', write('tea', 'black'), { atMs: cycles(1.5) });
    // The read comes before the next contact could bring the item back.
    await cluster.runFor(ACTIVE_MS + cycles(3.5));
    const value = await read(cluster, 's2', 'tea');
    const updates = cluster.delivered(
      ({ node, message }) => node === 's2' && message.kind === 'update',
    );
    cluster.expect(
      value === 'black',
      `s2 wrote "black" for "tea" after s1 had deleted that key, and now it finds ${text(value)}`,
      updates[0] ?? written,
    );
  },
});
