// Part C: finds a node that sent its own text to others, and did not deliver it.

import type { Explainer } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { reached } from '../broadcasts.ts';

/** For C1, in which b25 alone broadcasts "cake". */
export const undeliveredOwnText: Explainer<TreeBroadcast> = (cluster, { kind }) => {
  const at = cluster.acts.find((act) => act.kind === 'requested' && act.node === 'b25');
  const by = reached(cluster, 'cake');
  if (kind !== 'stalled' || at === undefined || by.length === 0 || by.includes('b25'))
    return undefined;
  return {
    sentence: 'b25 was asked to broadcast "cake". Others have delivered it, and b25 has not',
    at,
    advice:
      "The node that broadcasts a text delivers it, too: call output('delivered', { text }) in onRequest.",
  };
};
