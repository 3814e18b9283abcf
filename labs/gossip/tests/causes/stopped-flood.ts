// Part C: finds a flood that ends after its first link.

import type { Explainer } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';

/** Only nodes that were asked to broadcast have sent any message. */
export const stoppedFlood: Explainer<TreeBroadcast> = (cluster, { kind }) => {
  const asked = new Set(cluster.operations.map(({ node }) => node));
  if (kind !== 'stalled' || cluster.sent().some(({ node }) => !asked.has(node))) return undefined;
  const at = cluster.outputs('delivered').find(({ node }) => !asked.has(node));
  return (
    at && {
      sentence: `${at.node} delivered "${at.data.text}" at #${at.event}, and has sent it to no other node`,
      at,
      advice:
        'Not all nodes are neighbours of the first sender. In onMessage, send a new text on to all of your neighbours but the one that it came from.',
    }
  );
};
