import type { NodeId } from '@netsplit/simulator';
import type { Protocol } from '../contract/contract.ts';
import type { Cluster } from './cluster.ts';

/** A scene is played once for each effect of a start, so a long start is tried only up to here. */
const MOST_EFFECTS = 40;

/**
 * Crashes a node, crashes it again inside its `onStart`, and then lets it start undisturbed.
 *
 * @param letStart handles the start of the node. Default: a millisecond passes. A cluster with `isByHand` needs its own step
 */
export type InterruptStart = <P extends Protocol>(
  cluster: Cluster<P>,
  node: NodeId,
  letStart?: () => unknown,
) => Promise<void>;

/**
 * Plays a scene once for each effect of a node's `onStart`, with a crash after that effect. That catches a recovery that deletes
 * saved state before it writes it again. The disk keeps the writes of the interrupted start.
 *
 * @param scene makes a new cluster, and calls `interrupt` when the node has saved something
 */
export async function forEachInterruptedStart(
  scene: (interrupt: InterruptStart) => Promise<void>,
): Promise<void> {
  for (let afterEffects = 1; afterEffects <= MOST_EFFECTS; afterEffects++) {
    let hasStruck = false;
    await scene(async (cluster, node, letStart = () => cluster.runFor(1)) => {
      if (cluster.isUp(node)) cluster.crash(node);
      cluster.crash(node, { afterEffects, evenIfDown: true, disk: 'kept' });
      cluster.restart(node);
      await letStart();
      // After a start with fewer effects the crash still waits. Another crash removes it.
      if (cluster.isUp(node)) cluster.crash(node, { disk: 'kept' });
      else hasStruck = true;
      cluster.restart(node);
      await letStart();
    });
    if (!hasStruck) return;
  }
}
