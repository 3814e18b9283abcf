// Gives a read time to repair a copy, and keeps the comparisons of part G from doing that work.

import type { NodeId } from '@netsplit/simulator';
import type { Store } from '../store.ts';

/** Enough for a late answer and a repair, and too short for the keepers to compare all their keys. */
const CONNECTED_MS = 16;
/** The handout names this limit. */
const REPAIR_MS = 1000;

/** @param group the stale keepers, and a reader that is no keeper. After a moment they reach only each other. */
export async function allowForRepair(store: Store, group: readonly NodeId[]): Promise<void> {
  await store.runFor(CONNECTED_MS);
  store.partition(
    group,
    store.nodes.filter((node) => !group.includes(node)),
  );
  await store.runFor(REPAIR_MS);
  store.heal();
}
