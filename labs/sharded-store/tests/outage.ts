// The times of a long outage.

import { MASTERS } from '../given.ts';
import { start, stop, type Store } from './store.ts';

export const OUTAGE_MS = 10_000;
/** The time to recover: long enough for a node that doubles its wait after each retry. */
export const AFTER_OUTAGE_MS = 2 * OUTAGE_MS;

/** Lets the present cuts last for `OUTAGE_MS`, and heals them. The masters are down meanwhile, which saves their events. */
export async function outage(cluster: Store): Promise<void> {
  stop(cluster, MASTERS);
  await cluster.runFor(OUTAGE_MS);
  start(cluster, MASTERS);
  cluster.heal();
}
