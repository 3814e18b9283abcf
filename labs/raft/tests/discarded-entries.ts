// A step after which only a snapshot can bring a server up to date.

import type { NodeId } from '@netsplit/simulator';
import { ask } from './cluster-scenes.ts';
import { lose } from './next-message.ts';
import type { RaftCluster } from './raft-cluster.ts';

/**
 * These servers take snapshots while another one is down or cut off, and the network heals. Afterwards no message with a
 * discarded entry is under way, and no snapshot either: a leader may send one without waiting for a refusal.
 */
export async function discardEntries(
  cluster: RaftCluster,
  servers: readonly NodeId[],
): Promise<void> {
  lose(cluster, { message: 'InstallSnapshot' });
  for (const server of servers) await ask(cluster, server, { kind: 'take-snapshot' });
  await cluster.runFor(10);
  cluster.heal();
}
