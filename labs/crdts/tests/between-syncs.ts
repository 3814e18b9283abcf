// Crashes a node between two syncs of one handler. Code that syncs once in each handler gets only a run without a crash.

import type { NodeId } from '@netsplit/simulator';
import { splitSavesIn } from './disk-changes.ts';
import { reboot, type Replicas } from './replicas.ts';

interface Scene {
  /** Makes a cluster whose requests and cuts are planned. */
  readonly begin: () => Replicas;
  /** The handlers up to this time may crash. */
  readonly untilMs: number;
  /** Judges the cluster after the restart of this node. */
  readonly judge: (cluster: Replicas, restarted: NodeId) => Promise<void>;
}

/** Each crash costs a run of the scene. */
const MOST_CRASHES = 24;

export async function crashBetweenSyncs({ begin, untilMs, judge }: Scene): Promise<void> {
  const calm = begin();
  await calm.runFor(untilMs);
  const places = splitSavesIn(calm).filter(({ atMs }) => atMs >= 1);
  for (const { node, atMs, afterEffects } of places.slice(0, MOST_CRASHES)) {
    const cluster = begin();
    await cluster.runFor(atMs - 1);
    cluster.crash(node, { afterEffects, ignoreTimers: true });
    await cluster.runFor(2);
    // The planned crash has not struck if the handler had fewer effects this time.
    if (cluster.isUp(node)) cluster.resume(node);
    await reboot(cluster, node);
    await judge(cluster, node);
  }
}
