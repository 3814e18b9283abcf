// Part C: explains why the first request of a run is not granted, by a run in which its process has no peers.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { whyNotServed } from './not-served.ts';

const STEP_MS = 10;
/** Long enough for a process that looks at rule 5 only at its heartbeats. */
const ALONE_MS = 200;

/**
 * Runs `scene` for `forMs`. If nobody enters although the messages allow it, tries `alone`.
 * Each makes a cluster in which p1 is asked. They have no invariants, so that only the test itself reports.
 */
export async function whyNeverEntered(
  scene: () => Cluster<Mutex>,
  forMs: number,
  alone: () => Cluster<Mutex>,
): Promise<Omit<StallCause<Mutex>, 'at'> | undefined> {
  const stalled = scene();
  if ((await enters(stalled, forMs)) || whyNotServed(stalled)?.isFirstTurn !== true) {
    return undefined;
  }
  if (await enters(alone(), ALONE_MS)) {
    return {
      sentence: 'In a run in which it is the only process, p1 does enter',
      advice:
        "So look at what onDelivery does. Note the time of each message under its sender's name, and then look at rule 5, after an acknowledgement too. Compare that time with the time of the request, not with your clock, which has moved on. An acknowledgement takes nothing out of the queue.",
    };
  }
  return {
    sentence: 'In a run in which it is the only process, p1 does not enter either',
    advice:
      'So begin with what needs no messages. In onRequest, put your own request into the queue, with this.id and its user, and then look at rule 5. A process needs a word of each of this.peers, and none of itself.',
  };
}

/** Stops at the entry, so that the test itself meets the mistakes of leaving. */
async function enters(cluster: Cluster<Mutex>, withinMs: number): Promise<boolean> {
  while (cluster.nowMs < withinMs) {
    await cluster.runFor(STEP_MS);
    if (cluster.outputs('entered').length > 0) return true;
  }
  return false;
}
