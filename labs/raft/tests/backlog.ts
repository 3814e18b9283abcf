// A step that gives servers a long log.

import type { NodeId } from '@netsplit/simulator';
import { agreeOn, LEADER_WITHIN_MS, leaderOf, propose } from './cluster-scenes.ts';
import { put } from './commands.ts';
import { type RaftCluster, serversOf } from './raft-cluster.ts';

/** A leader may send one entry with each heartbeat. */
export const BACKLOG_WITHIN_MS = 3 * LEADER_WITHIN_MS;

/** Proposes `count` values for a key at once, and lets time pass until these servers have applied the last. Returns the leader. */
export async function agreeOnMany(
  cluster: RaftCluster,
  key: string,
  count: number,
  by: readonly NodeId[] = serversOf(cluster),
): Promise<NodeId> {
  const leader = await leaderOf(cluster, { among: by });
  for (let number = 1; number < count; number++) propose(cluster, leader, put(key, number));
  return agreeOn(cluster, put(key, count), { by, withinMs: BACKLOG_WITHIN_MS });
}
