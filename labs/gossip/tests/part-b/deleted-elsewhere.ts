// Part B: sites delete a key for which they have another site's certificate.

import { labTest, type Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { remove, replicas, stampOf } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { enoughSitesRetainIt } from './retention-sites.ts';
import { expectUnchangedCertificates } from './unchanged-certificates.ts';

export const deletedElsewhere = labTest<AntiEntropy>({
  id: 'B28',
  title: 'a site that deletes a deleted key is a retention site of the new certificate',
  reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
  guide:
    'Each deletion makes a new certificate with retention sites of its own: this site, and others drawn anew. Copy nothing from the certificate that it replaces.',
  run: async (subject, { seed }) => {
    const cluster = replicas(subject, 5, {
      seed,
      invariants: [...RULES_OF_REPLICAS, enoughSitesRetainIt],
    });
    cluster.request('s1', remove('tea'));
    await cluster.runFor(cycles(8.5));
    for (const site of cluster.nodes) cluster.request(site, remove('tea'));
    await cluster.runFor(1);
    for (const operation of cluster.operations) stampOf(cluster, operation);
    await spreadTheSecondCertificate(subject, seed);
  },
});

/** Most sites have the first certificate when the second one comes, and some of them pass the second one on. */
async function spreadTheSecondCertificate(
  subject: Subject<AntiEntropy>,
  seed: number,
): Promise<void> {
  const cluster = replicas(subject, 8, { seed, invariants: RULES_OF_REPLICAS });
  for (const key of ['tea', 'milk']) {
    cluster.request('s1', remove(key), { atMs: cycles(0.5) });
    cluster.request('s2', remove(key), { atMs: cycles(5.5) });
  }
  await cluster.runFor(cycles(10.5));
  expectUnchangedCertificates(
    cluster,
    'A certificate with a greater stamp replaces the whole entry. Keep it as it arrives, with its own activatedMs and retainedBy. Copy nothing from the certificate that it replaces, also not at a deletion.',
  );
}
