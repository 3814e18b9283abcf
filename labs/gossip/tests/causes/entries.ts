// Part B: finds an update that went the wrong way, or left no trace at its receiver.

import type { Explainer } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { lastChange } from '../replicas.ts';

/** A site answered a digest with an update that the direction of all sites rules out. */
export const wrongDirection: Explainer<AntiEntropy> = (cluster) => {
  const resolve = cluster.operations.find(({ request }) => request.kind === 'resolve');
  if (resolve?.request.kind !== 'resolve' || !resolve.answered) return undefined;
  const { direction } = resolve.request;
  if (direction === 'push-pull') return undefined;
  const digests = cluster.delivered(({ message }) => message.kind === 'digest');
  const [at] = cluster.sent(
    ({ event, message }) =>
      message.kind === 'update' &&
      (direction === 'push' ? message.wanted : message.entries).length > 0 &&
      digests.some((digest) => digest.event === event),
  );
  return (
    at && {
      sentence: `${at.node} ${direction === 'push' ? 'asked for' : 'sent'} entries in a ${direction} (#${at.event})`,
      at,
      advice:
        "The request 'resolve' sets your direction. Your compare carries it, and the digest repeats it. When you answer that digest, `wanted` is empty in a push, and `entries` is empty in a pull.",
    }
  );
};

/** A site got an entry, and has never output a version of its key. */
export const unshownEntry: Explainer<AntiEntropy> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const at of cluster.delivered()) {
    const entries = at.message.kind === 'update' ? at.message.entries : [];
    const entry = entries.find(({ key }) => lastChange(cluster, at.node, key) === undefined);
    if (entry === undefined) continue;
    return {
      sentence: `${at.node} got "${entry.key}" at #${at.event}, and has output no change of that key`,
      at,
      advice:
        "Take each entry of an update that is newer than yours, and call output('changed', { key, value, stamp }) for it, as for a write.",
    };
  }
  return undefined;
};
