// A scene in which a hint is the only copy of a write, because the member that took the write has stopped sending it.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { expectArrived } from '../causes/missing-value.ts';
import { firstKeyOf, stored, storeOf } from '../store.ts';

/** A member may go on sending a write for a while after its answer. */
const QUIET_MS = 1000;

export async function deliverAHintOfTwoValues(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  const values = ['one', 'two'];
  store.partition(['n1'], ['n2']);
  for (const value of values) await stored(store, 'n1', key, value, { sloppy: true });
  await store.runFor(QUIET_MS);
  store.heal();
  await expectArrived(
    store,
    store.nodes,
    1,
    new Map([[key, values]]),
    'A hint may hold several versions of its key. Send all of them, and delete only those that the keeper has confirmed.',
  );
}
