// Part B: the retention sites that a deletion draws.

import { invariant } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { RETENTION_SITES } from '../../given.ts';

/** A certificate with too few retention sites may be lost, and the test that meets it would blame the awakening. */
export const enoughSitesRetainIt = invariant<AntiEntropy>(
  `a death certificate has ${RETENTION_SITES} different retention sites, the deleting site among them`,
  (report, cluster) => (act) => {
    if (act.kind !== 'responded' || act.response.kind !== 'deleted') return;
    const { retainedBy } = act.response;
    const count = Math.min(RETENTION_SITES, cluster.nodes.length);
    const made = `${act.node} made a certificate that is retained by ${retainedBy.join(', ') || 'nobody'}`;
    if (new Set(retainedBy).size !== count) report(`${made}: draw ${count} different sites`, act);
    else if (!retainedBy.includes(act.node)) {
      report(
        `${made}: the deleting site has to be one of them, because nobody else may hear of it`,
        act,
      );
    }
  },
  {
    advice:
      'retainedBy holds the deleting site and RETENTION_SITES - 1 peers. Draw these in one call, so that they differ: sample(this.random, this.peers, RETENTION_SITES - 1).',
  },
);
