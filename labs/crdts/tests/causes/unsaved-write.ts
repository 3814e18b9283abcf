// Finds a write that left its device before it was on the disk. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { isListing } from '../todo-rules.ts';

/** Such a write does harm only if its device accepts another one before it gets the first one back. */
export const sentBeforeSaved: Explainer<Crdts> = (cluster) => {
  const firstWith = (id: string, node?: string) =>
    cluster
      .outputs('lists')
      .find(
        ({ node: device, data }) =>
          device === (node ?? device) &&
          isListing(data) &&
          [...data.committed, ...data.tentative].includes(id),
      );
  for (const [index, { id, node, abandoned }] of cluster.operations.entries()) {
    const first = firstWith(id);
    if (!abandoned || first === undefined || first.node === node) continue;
    const next = cluster.operations.slice(index + 1).find((later) => later.node === node);
    const accepted = next && firstWith(next.id, node);
    if (accepted === undefined || (firstWith(id, node)?.event ?? Infinity) <= accepted.event)
      continue;
    return {
      sentence: `${node} sent write ${id}, restarted without it, and accepted another write in #${accepted.event}`,
      advice:
        'Write and sync the log before you send it, and read it in onStart. Otherwise the next write may get the same timestamp or number, and devices take the two for one.',
    };
  }
  return undefined;
};
