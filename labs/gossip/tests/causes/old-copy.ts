// Part B: why an old item has not spread after a long partition, although no certificate awakened.

import type { StallCause } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { DORMANT_MS } from '../../given.ts';
import { lastChange, type Replicas } from '../replicas.ts';

/** For runs with the one key "tea". */
export function whyNotSpread(cluster: Replicas): StallCause<AntiEntropy> | undefined {
  const holders = cluster.nodes.filter(
    (node) => typeof lastChange(cluster, node, 'tea')?.data.value === 'string',
  );
  if (holders.length === 0) return undefined;
  const across = cluster.delivered(
    ({ node, from, atMs }) =>
      atMs > DORMANT_MS && holders.includes(from) !== holders.includes(node),
  );
  if (across.length === 0) {
    return {
      sentence: `no message has gone between ${holders.join(', ')} and the other sites since the partition ended`,
      at: cluster.acts.findLast(({ kind }) => kind === 'timer'),
      advice:
        'A partition may last for any time. In each cycle, draw a partner from all peers, also from those that have long been silent.',
    };
  }
  const at = across.find(
    ({ from, message }) =>
      holders.includes(from) && message.kind === 'update' && message.entries.length > 0,
  );
  return (
    at && {
      sentence: `${at.node} got the item from ${at.from}, and has not output the change`,
      at,
      advice:
        'Forget a certificate, its stamp too, DORMANT_MS after it became dormant. A site without an entry for a key takes any item, however old.',
    }
  );
}
