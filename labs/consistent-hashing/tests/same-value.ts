// Two keepers have the same value, and one of them has an old version of it.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../contract.ts';
import { keyWithWalk } from './backlog.ts';
import { found, listed, type Store, stored, storeOf } from './store.ts';

/** n3 keeps no copy of this key. */
const KEY = keyWithWalk(['n1', 'n2', 'n3']);

/**
 * Fails the test unless n2 gets the new version during `repair`. A look shows no versions. So a client reads at n2
 * alone and writes with that context: its write replaces the new version only if n2 had it.
 *
 * @param told what happens during `repair`
 */
export async function expectSameValueRepaired(
  subject: Subject<ConsistentHashing>,
  told: string,
  repair: (store: Store, key: string) => Promise<void>,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 2 });
  await stored(store, 'n1', KEY, 'one', { w: 2 });
  const first = await found(store, 'n1', KEY, 2);
  store.partition(['n1', 'n3'], ['n2']);
  await stored(store, 'n1', KEY, 'one', { context: first.context });
  // The cut has to drop the copies of the write that are under way.
  await store.runFor(500);
  store.heal();
  await repair(store, KEY);
  store.partition(['n1', 'n3'], ['n2']);
  const { context } = await found(store, 'n2', KEY);
  const readAlone = store.operations.at(-1);
  store.heal();
  await stored(store, 'n2', KEY, 'two', { w: 2, context });
  const { values } = await found(store, 'n1', KEY, 2);
  store.expect(
    String(values) === 'two',
    `n2 missed a write that replaced the value "one" of ${KEY} with the same value. ${told}. Then a client read n2 alone, and wrote "two" with that context. ` +
      `That has to replace both writes of "one", but a read of both keepers finds ${listed(values)}`,
    readAlone,
    'First make F2 pass. Two writes may have the same value. To find a stale copy, compare the names of the versions (isSame), and not their values.',
  );
}
