// Finds a change of a handoff counter that a crash may have undone, although another node had heard of it.

import { changesOfDisks } from '../disk-changes.ts';
import type { Replicas } from '../replicas.ts';

/** Messages are opaque. So this looks for two different messages to one peer, and no change of the disk from the first to a crash. */
export function unsavedChange(cluster: Replicas): string | undefined {
  const changes = changesOfDisks(cluster);
  for (const { kind, node, event } of cluster.acts) {
    if (kind !== 'crashed') continue;
    const own = cluster.acts.filter((act) => act.node === node && act.event <= event);
    const saved = own.findLastIndex((act) => act.kind === 'wrote' && changes.has(act.event));
    const sent = own.slice(saved + 1).filter((act) => act.kind === 'sent');
    for (const later of sent) {
      const first = sent.find(({ to }) => to === later.to);
      if (JSON.stringify(first?.message) === JSON.stringify(later.message)) continue;
      return `${node} sent ${later.to} different messages in #${first?.event} and #${later.event}, saved nothing new, and crashed.`;
    }
  }
  return undefined;
}
