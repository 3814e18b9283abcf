// A node may send a backlog in several messages. This fault leaves gaps between them.

import type { NodeId } from '@netsplit/simulator';
import { GOSSIP_MS } from '../given.ts';
import type { Replicas } from './replicas.ts';

/** Runs the cluster for a few rounds, in which one direction loses every second message. */
export async function runWithAlternateLoss(
  cluster: Replicas,
  from: NodeId,
  to: NodeId,
): Promise<void> {
  const forMs = 5 * GOSSIP_MS;
  const burstLoss = { beginProbability: 1, endProbability: 1 };
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, burstLoss, forMs });
  await cluster.runFor(forMs);
}
