// Part B: finds a site that has stopped beginning contacts.

import type { Explainer } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { cycles } from '../sites.ts';

export const silentSite: Explainer<AntiEntropy> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const contacts = cluster.sent(({ message }) => message.kind === 'compare');
  for (const node of cluster.nodes) {
    const last = contacts.findLast((act) => act.node === node);
    if (last === undefined || last.atMs > cluster.nowMs - cycles(5)) continue;
    return {
      sentence: `${node} has begun no contact since ${last.atMs} ms (#${last.event})`,
      at:
        cluster.acts.find(
          (act) => act.kind === 'timer' && act.node === node && act.event > last.event,
        ) ?? last,
      advice:
        'Send compare to one peer in each cycle, also if you have only dormant certificates, or nothing. Set the timer again each time it fires.',
    };
  }
  return undefined;
};
