// A keeper gets the second write of a member without the first.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../contract.ts';
import { manyKeysOf, oneUnderEach } from './backlog.ts';
import { answered, expectKept, put, stored, storeOf } from './store.ts';

export async function expectOvertakenWriteKept(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const [first = '', second = ''] = manyKeysOf('n2', store.nodes, 2);
  store.cutOneWay('n1', 'n2');
  const lost = put(store, 'n1', first, 'one');
  await store.runFor(6);
  store.heal();
  await answered(store, lost, put(store, 'n1', second, 'one'));
  await expectKept(
    store,
    store.nodes,
    1,
    oneUnderEach([first, second]),
    `The first try of ${first} was lost, so the write of ${second} reached n2 before it. A write with a lower number need not be a copy, and the answer to a later write does not confirm it.`,
  );
}

export async function expectGapRepaired(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', 'k1', 'one');
  await store.runFor(500);
  store.heal();
  // n2 cannot ask for the first write before the second one arrives.
  store.cutOneWay('n2', 'n1');
  await stored(store, 'n1', 'k1', 'two');
  await store.runFor(20);
  store.heal();
  await expectKept(
    store,
    store.nodes,
    2,
    new Map([['k1', ['one', 'two']]]),
    'n2 missed the first of two concurrent writes that n1 coordinated. Compare the names of all versions: the highest number of a coordinator says nothing about its earlier writes.',
  );
}
