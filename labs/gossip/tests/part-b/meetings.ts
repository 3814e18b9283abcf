// Part B: some sites of a group meet, while all others are cut off.

import type { DeliveredAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import type { Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay } from './pairs.ts';

export function connectOnly(cluster: Replicas, ...sites: readonly NodeId[]): void {
  cluster.heal();
  cluster.partition(
    sites,
    ...cluster.nodes.filter((one) => !sites.includes(one)).map((one) => [one]),
  );
}

/**
 * Two sites meet, and the giver's active certificate reaches the taker only after its time. Returns that delivery. There is
 * none if, by chance, neither site has drawn the other.
 */
export async function updateLate(
  cluster: Replicas,
  giver: NodeId,
  taker: NodeId,
): Promise<DeliveredAct<AntiEntropy> | undefined> {
  const fromMs = cluster.nowMs;
  const byMs = ACTIVE_MS + cycles(2);
  connectOnly(cluster, giver, taker);
  delay(cluster, { message: 'update', from: giver, forMs: byMs }, byMs);
  await cluster.runFor(2 * byMs);
  return cluster.delivered(
    ({ node, from, atMs, message }) =>
      node === taker &&
      from === giver &&
      atMs > fromMs + byMs &&
      message.kind === 'update' &&
      message.entries.length > 0,
  )[0];
}
