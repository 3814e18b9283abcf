// Part B: two sites differ, and their contacts end with the checksum.

import type { Replicas } from '../replicas.ts';

/**
 * Gives advice if checksums arrived in a span of time, and no site sent a digest in it.
 *
 * @param difference the part of a version in which the sites differ
 */
export function unansweredContacts(
  cluster: Replicas,
  [fromMs, toMs]: readonly [number, number],
  difference: string,
): string | undefined {
  const isInSpan = (atMs: number): boolean => fromMs < atMs && atMs <= toMs;
  const [contact] = cluster.delivered(
    ({ atMs, message }) => isInSpan(atMs) && message.kind === 'compare',
  );
  const digests = cluster.sent(({ atMs, message }) => isInSpan(atMs) && message.kind === 'digest');
  if (contact === undefined || digests.length > 0) return undefined;
  return `${contact.node} got a checksum at #${contact.event} and sent no digest, although the two sites differ. The checksum must change with ${difference}: checksum(versions) covers the key, the whole stamp and activatedMs.`;
}
