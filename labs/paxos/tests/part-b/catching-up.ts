// Part B: checks that a replica follows the log again after a restart.

import type { NodeId } from '@netsplit/simulator';
import { HEARTBEAT_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, append, appliersOf, getDone, type LogCluster } from '../log-cluster.ts';

/** The handout sets no pace for catching up. This is enough for one slot in each time-out. */
export const CATCH_UP_MS = 60_000;

/** The handout gives the replicas this time to delete a slot that all have applied. */
export const DELETED_WITHIN_MS = 2000;

/** Fails unless the replica applies a new command of the client. */
export async function expectToCatchUp(
  cluster: LogCluster,
  replica: NodeId,
  client: NodeId,
): Promise<void> {
  // A replica that is sent a whole store applies only later commands, so commands keep coming.
  const untilMs = cluster.nowMs + CATCH_UP_MS;
  for (let waitMs = 250; cluster.nowMs < untilMs; waitMs *= 2) {
    await cluster.runFor(waitMs);
    const command = append('x', waitMs);
    await getDone(cluster, client, command);
    await cluster.runFor(2 * HEARTBEAT_MS);
    if (appliersOf(cluster, command).has(replica)) return;
  }
  const last = append('x', 'z');
  await getDone(cluster, client, last);
  await cluster.runUntil(() => appliersOf(cluster, last).has(replica), {
    withinMs: ANSWER_WITHIN_MS,
    what: `${replica} applies a new command, a minute after its restart`,
  });
}
