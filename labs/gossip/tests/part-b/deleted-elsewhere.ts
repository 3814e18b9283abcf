// Part B: sites delete a key for which they have another site's certificate.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { remove, replicas, stampOf } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { enoughSitesRetainIt } from './retention-sites.ts';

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
  },
});
