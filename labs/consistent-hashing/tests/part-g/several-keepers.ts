// Scenes in which a member has work for several keepers. The work for one must not hold up or erase that for another.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { oneUnderEach } from '../backlog.ts';
import {
  answered,
  eventually,
  expectKept,
  firstKeyOf,
  keepersOf,
  kept,
  namesUpTo,
} from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';

const THREE = namesUpTo(3);
const HINTED = ['n2', 'n3'].map((keeper) => firstKeyOf(keeper, THREE));

/** n1 is alone, and takes a write for each of the two others. */
async function standInForBoth(subject: Subject<ConsistentHashing>): Promise<Store> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  store.partition(['n1'], ['n2'], ['n3']);
  for (const key of HINTED) await stored(store, 'n1', key, 'one', { sloppy: true });
  // A member may go on sending a write for a while after its answer.
  await store.runFor(500);
  store.heal();
  return store;
}

export async function deliverPastAnAbsentKeeper(
  subject: Subject<ConsistentHashing>,
): Promise<void> {
  for (const [back, away] of [
    ['n2', 'n3'],
    ['n3', 'n2'],
  ] as const) {
    const store = await standInForBoth(subject);
    store.partition(['n1', back], [away]);
    const key = firstKeyOf(back, THREE);
    await eventually(
      store,
      async () =>
        (await kept(store, back, key)).values.includes('one')
          ? undefined
          : `n1 took writes for n2 and n3. ${away} is still away. ${back} is back, and has not got ${key}`,
      'Send the hints for every keeper each time that your timer fires. A keeper that stays away must not hold up the others.',
    );
  }
}

export async function keepHintsWhenAnotherLeaves(
  subject: Subject<ConsistentHashing>,
): Promise<void> {
  const store = await standInForBoth(subject);
  store.partition(['n1', 'n2'], ['n3']);
  store.cutOneWay('n1', 'n2');
  const leave = store.request('n2', { kind: 'leave' });
  await store.runFor(1000);
  store.heal();
  await answered(store, leave);
  await expectKept(
    store,
    ['n1', 'n3'],
    1,
    oneUnderEach(HINTED),
    'n1 held hints for n2 and n3 when n2 left. Hand over the hints for n2, and keep those for n3.',
  );
}

/** n2 has keys that n3 does not keep, before and after the key that n3 has missed. */
export async function repairAmidOtherKeys(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 2 });
  const [before = '', after = ''] = keysWithout('n3');
  const [missed = ''] = keysWithout('n1');
  store.partition(['n1', 'n2'], ['n3']);
  for (const key of [before, missed, after]) await stored(store, 'n2', key, 'one');
  await store.runFor(500);
  store.heal();
  await expectKept(
    store,
    THREE,
    2,
    oneUnderEach([before, missed, after]),
    'Two members share only some of their keys. When you compare, skip a key that the other does not keep, and go on with the next.',
  );
}

/** The keys among k1 to k60 of which `node` keeps no copy, if three members keep two copies of each. */
export function keysWithout(node: NodeId): readonly string[] {
  const keys = Array.from({ length: 60 }, (_, index) => `k${index + 1}`);
  return keys.filter((key) => !keepersOf(namesUpTo(3), 2, key).includes(node));
}
