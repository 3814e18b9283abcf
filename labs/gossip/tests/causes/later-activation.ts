// Part B: why a retention site lacks a certificate that another site has awakened. For runs that delete one key.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, CYCLE_MS } from '../../given.ts';
import type { Replicas } from '../replicas.ts';

export function whyNotRetainedAnew(
  cluster: Replicas,
  site: NodeId,
): StallCause<AntiEntropy> | undefined {
  const awakenings = cluster.outputs('awakened');
  const [awakened] = awakenings;
  if (awakened === undefined || awakenings.some(({ node }) => node === site)) return undefined;
  const story = `${awakened.node} awakened the certificate at ${awakened.atMs} ms (#${awakened.event})`;
  const [at] = cluster.delivered(
    ({ node, message }) =>
      node === site &&
      message.kind === 'update' &&
      message.entries.some(
        (entry) => entry.kind !== 'item' && entry.activatedMs > awakened.atMs - CYCLE_MS,
      ),
  );
  if (at === undefined) {
    return {
      sentence: `${story}, and no update has brought ${site} that activation`,
      at: awakened,
      advice:
        'An awakened certificate gets this.now() as its activatedMs, and spreads for ACTIVE_MS from then. At equal stamps, the greater activatedMs is newer. Use that comparison for the entries that you give and for the keys that you want.',
    };
  }
  const got = `${story}. ${site} got that activation at #${at.event}`;
  if (at.atMs >= awakened.atMs + ACTIVE_MS) {
    return {
      sentence: `${got}, when it no longer spread`,
      at,
      advice:
        'At equal stamps, the greater activatedMs is newer, also if the certificate arrives after its time. Take it in the place of your dormant one, and keep it until ACTIVE_MS + DORMANT_MS after that activation.',
    };
  }
  const compares = cluster.sent(({ node, message }) => node === site && message.kind === 'compare');
  const [before, after] = [
    compares.findLast(({ event }) => event < at.event),
    compares.find(({ event }) => event > at.event),
  ].map((act) => (act?.message.kind === 'compare' ? act.message.checksum : undefined));
  const isTaken = before !== after;
  const counting =
    'Count ACTIVE_MS and DORMANT_MS from the activatedMs of the certificate that you have now, not from its stamp or an earlier activation.';
  return {
    sentence: `${got}, and its checksum ${isTaken ? 'changed' : 'stayed the same'}`,
    at,
    advice: isTaken
      ? counting
      : `At equal stamps, take the certificate with the greater activatedMs, also in the place of a dormant one. ${counting}`,
  };
}
