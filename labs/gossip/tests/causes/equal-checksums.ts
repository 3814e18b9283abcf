// Part B: finds two sites that differ in a key, and whose checksums hide that.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { lastChange, type Replicas, text } from '../replicas.ts';

/** Looks at the last checksum that each site has sent since its last change of the key. */
export function equalChecksums(
  cluster: Replicas,
  key: string,
  sites: readonly [NodeId, NodeId],
): StallCause<AntiEntropy> | undefined {
  const [one, other] = sites.map((node) => {
    const change = lastChange(cluster, node, key);
    const at = cluster.sent((act) => act.node === node && act.message.kind === 'compare').at(-1);
    if (change === undefined || at?.message.kind !== 'compare' || at.event < change.event)
      return undefined;
    return { node, value: change.data.value, checksum: at.message.checksum, at };
  });
  if (!one || !other || one.value === other.value || one.checksum !== other.checksum)
    return undefined;
  return {
    sentence: `By their outputs, ${one.node} has ${text(one.value)} and ${other.node} has ${text(other.value)}. Yet both sent the checksum ${one.checksum} (#${one.at.event}, #${other.at.event})`,
    at: one.at.event > other.at.event ? one.at : other.at,
    advice:
      "Compare the entries of the two sites. If they differ, the checksum leaves one out: it covers every item, however old, and every active certificate. If they are equal, a site has replaced or dropped its entry without output('changed', …).",
  };
}
