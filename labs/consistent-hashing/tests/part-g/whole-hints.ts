// Scenes in which a hint is the only copy of a write, because the member that took the write has stopped sending it.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { expectArrived } from '../causes/missing-value.ts';
import { answered, expectKept, firstKeyOf, stored, storeOf } from '../store.ts';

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

/** n1 has a copy and a hint of one key for n2. Then n2 leaves, and n1 is the keeper again. */
export async function inheritAHintBesideACopy(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  await stored(store, 'n1', key, 'direct');
  store.cutOneWay('n1', 'n2');
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  await store.runFor(50);
  await stored(store, 'n1', key, 'hinted', { sloppy: true });
  await store.runFor(QUIET_MS);
  store.request('n2', { kind: 'leave' });
  await store.runFor(QUIET_MS);
  store.heal();
  await expectKept(
    store,
    ['n1'],
    1,
    new Map([[key, ['direct', 'hinted']]]),
    'n1 had the copy "direct", and the hint "hinted" for n2. Then n2 left. When a hint becomes your own key, reconcile it with the copy that you have.',
  );
}
