// Part B: no site puts a certificate aside before its time.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, CYCLE_MS } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { lastChange, remove, replicas, stampOf } from '../replicas.ts';
import { cycles } from '../sites.ts';

export const activeTime = labTest<AntiEntropy>({
  id: 'B31',
  title: 'a certificate spreads from every site until ACTIVE_MS are over',
  reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
  guide:
    'Until ACTIVE_MS after its activation, a certificate is in the checksum and the digest of every site that has it, whether that is a retention site or not.',
  run: async (subject, { seed }) => {
    const cluster = replicas(subject, 6, { seed, invariants: RULES_OF_REPLICAS });
    const deleted = cluster.request('s1', remove('tea'), { atMs: cycles(1.5) });
    const endMs = cycles(1.5) + ACTIVE_MS;
    // A site may count the age in whole cycles, so the last one is left out.
    await cluster.runFor(endMs - CYCLE_MS);
    stampOf(cluster, deleted);
    // A site may have a checksum of its own design. Its first one is that of an empty database.
    const empty = new Map<string, number>();
    const updates = cluster.delivered(
      ({ message }) => message.kind === 'update' && message.entries.length > 0,
    );
    for (const act of cluster.sent()) {
      const { node, event, atMs, message } = act;
      if (message.kind !== 'compare') continue;
      if (atMs < cycles(1.5)) empty.set(node, message.checksum);
      const brought = updates.find((one) => one.node === node);
      const taken = lastChange(cluster, node, 'tea') ?? brought;
      if (taken === undefined || taken.event > event) continue;
      cluster.expect(
        message.checksum !== empty.get(node),
        `${node} got the certificate of "tea" at #${taken.event}, which is active until ${endMs} ms. At ${atMs} ms it sent the checksum of an empty database`,
        act,
        taken === brought
          ? "Keep a certificate and call output('changed', …) also if you never had its item, and also if you are no retention site. Until ACTIVE_MS are over, it spreads from every site."
          : undefined,
      );
    }
  },
});
