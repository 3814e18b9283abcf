// Requests that come without a pause. They fail a program that waits for a quiet moment.

import type { Cluster, Protocol } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';

/** A process may wait a few milliseconds for the end of a burst. */
export const EVERY_MS = 4;
export const STREAM_MS = 1000;

export const A_TIMER_IS_PUT_OFF =
  'If a timer sends or delivers for you, never set it anew while it runs: setTimer with the same name begins it again, so it does not fire while requests or messages keep coming.';

/** Makes the same request again and again, until the goal is reached or the time is over. Returns whether it was reached. */
export async function isReachedInAStream<P extends Protocol>(
  cluster: Cluster<P>,
  node: NodeId,
  request: P['request'],
  goal: () => boolean,
  forMs = STREAM_MS,
): Promise<boolean> {
  const endMs = cluster.nowMs + forMs;
  while (cluster.nowMs < endMs) {
    cluster.request(node, request);
    await cluster.runFor(EVERY_MS);
    if (goal()) return true;
  }
  return false;
}
