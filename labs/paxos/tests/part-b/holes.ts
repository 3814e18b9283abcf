// Part B: steers a cluster in virtual time to a log with a hole.

import type { NodeId } from '@netsplit/simulator';
import type { Command } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { append, except, lastHeardBy, type LogCluster } from '../log-cluster.ts';
import { connectOnly } from '../steering.ts';

/** A client's command reaches the leader in this time, and the accept request reaches the others. */
export const ACCEPTED_MS = 18;

/** The command in the slot after the hole. */
export const BEHIND: Command = append('x', 'b');

/** A request that is repeated with a heartbeat closes the hole, so the tries begin at different times. */
export const TRIES_AFTER_MS: readonly number[] = [1, 1 + HEARTBEAT_MS / 2];

/** The leader alone accepts a command of c1. All accept one of c2 for the next slot. Returns the leader. */
export async function makeHole(cluster: LogCluster, afterMs: number): Promise<NodeId> {
  await cluster.runFor(afterMs);
  const leader = lastHeardBy(cluster, 'c2');
  connectOnly(cluster, leader, 'c1');
  cluster.request('c1', append('x', 'a'));
  await cluster.runFor(ACCEPTED_MS);
  connectOnly(cluster, ...except(cluster), 'c2');
  cluster.request('c2', BEHIND);
  await cluster.runFor(ACCEPTED_MS);
  return leader;
}
