// Parts C and E: waits in a cut for longer than any timeout after which a process might take another for dead.

import { pauseAll, type Cluster, type Protocol } from '@netsplit/harness';

const A_MINUTE_MS = 60_000;
const STEP_MS = 100;
/** Half of a cluster's limit. The rest is for the time after the cut. */
const MOST_EVENTS = 50_000;

/**
 * Lets a minute pass. The given links repeat every message that is not confirmed, so heartbeats of right code pile up
 * in a cut. Such a cluster is paused for the rest of the minute, and its overdue timers then fire while the cut lasts.
 */
export async function waitInTheCut<P extends Protocol>(cluster: Cluster<P>): Promise<void> {
  const endMs = cluster.nowMs + A_MINUTE_MS;
  while (cluster.nowMs < endMs && cluster.eventCount < MOST_EVENTS) await cluster.runFor(STEP_MS);
  if (cluster.nowMs >= endMs) return;
  await pauseAll(cluster, { forMs: endMs - cluster.nowMs });
  await cluster.runFor(STEP_MS);
}
