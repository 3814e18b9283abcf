// Gives a read time to repair a copy, and keeps the comparisons of part G from doing that work.

import type { NodeId } from '@netsplit/simulator';
import { COPIES } from '../five.ts';
import { keepersOf, kept, listed, type Store } from '../store.ts';

/** Enough for a late answer and a repair, and too short for the keepers to compare all their keys. */
const CONNECTED_MS = 16;
/** The handout names this limit. */
const REPAIR_MS = 1000;

/** @param group the stale keepers, and last the reader. After a moment they reach only each other. */
export async function allowForRepair(store: Store, group: readonly NodeId[]): Promise<void> {
  await store.runFor(CONNECTED_MS);
  store.partition(
    group,
    store.nodes.filter((node) => !group.includes(node)),
  );
  await expectNoCopyAt(store, group.at(-1));
  await store.runFor(REPAIR_MS);
  store.heal();
}

/** The reader would hand its copy over within the second, and that would look like a repair. */
async function expectNoCopyAt(store: Store, reader: NodeId | undefined): Promise<void> {
  const read = store.operations.findLast(
    ({ node, request }) => node === reader && request.kind === 'get',
  );
  if (read?.request.kind !== 'get') return;
  // No scene has more copies, so any other node is certainly no keeper.
  if (keepersOf(store.nodes, COPIES, read.request.key).includes(read.node)) return;
  const { values } = await kept(store, read.node, read.request.key);
  store.expect(
    values.length === 0,
    `${read.node} is no keeper of ${read.request.key}, and has ${listed(values)} after it read that key`,
    read,
    'Send a repair to the stale keeper. Store it yourself only if you are that keeper.',
  );
}
