// A step that takes the leader from a cluster whose servers have logs and votes.

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MIN_MS } from '../given.ts';
import { type RaftCluster, scatter } from './raft-cluster.ts';
import { healWhenQuiet } from './stopped-clocks.ts';

export function restart(cluster: RaftCluster, ...servers: readonly NodeId[]): void {
  for (const server of servers) cluster.crash(server);
  for (const server of servers) cluster.restart(server);
}

/**
 * Restarts these servers, one of which is the leader. Afterwards no server leads, no message is under way, and all have waited for the
 * least election timeout, so they may vote for another leader.
 */
export async function loseTheLeader(
  cluster: RaftCluster,
  ...servers: readonly NodeId[]
): Promise<void> {
  scatter(cluster);
  restart(cluster, ...servers);
  await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 15);
  await healWhenQuiet(cluster);
}
