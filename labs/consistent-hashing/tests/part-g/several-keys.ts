// Scenes in which a stand-in holds hints of several keys for each of two keepers.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf } from '../backlog.ts';
import { allIn, answered, expectKept, found, kept, listed, namesUpTo } from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';

const WRITES = ['n2', 'n3'].flatMap((keeper) =>
  manyKeysOf(keeper, namesUpTo(3), 3).map((key) => ({ keeper, key, value: `v-${key}` })),
);

/** n1 is alone, and takes all writes. */
async function standInForAll(subject: Subject<ConsistentHashing>): Promise<Store> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  store.partition(['n1'], ['n2'], ['n3']);
  for (const { key, value } of WRITES) await stored(store, 'n1', key, value, { sloppy: true });
  return store;
}

export async function readHintsOfSeveralKeys(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await standInForAll(subject);
  const story = 'n1 reaches nobody, and stood in for n2 and n3 in three writes each';
  const goOn =
    'Search the hints for every keeper: if one has no hint of the key, go on with the next.';
  for (const { keeper, key, value } of WRITES) {
    const own = allIn(await kept(store, 'n1', key));
    store.expect(
      own.includes(value),
      `${story}. "${value}" was written under ${key} for ${keeper}, and a look at n1 shows ${listed(own)}`,
      store.operations.at(-1),
      `Keep a hint for each keeper and each key, and list it in the answer to a look. ${goOn}`,
    );
    const { values } = await found(store, 'n1', key, 1, true);
    store.expect(
      values.includes(value),
      `${story}. It holds "${value}" under ${key} for ${keeper}, and a sloppy read at n1 found ${listed(values)}`,
      store.operations.at(-1),
      `A stand-in answers a read with its hints. ${goOn}`,
    );
  }
}

/** n1 hears that n2 has left before it can deliver a hint. */
export async function inheritSeveralHints(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await standInForAll(subject);
  // A member may go on sending a write for a while after its answer.
  await store.runFor(500);
  store.heal();
  store.partition(['n1', 'n2'], ['n3']);
  store.cutOneWay('n1', 'n2');
  const leave = store.request('n2', { kind: 'leave' });
  await store.runFor(500);
  store.heal();
  await answered(store, leave);
  await expectKept(
    store,
    ['n1', 'n3'],
    1,
    new Map(WRITES.map(({ key, value }) => [key, [value]])),
    'n1 held hints of three keys for n2 when n2 left. Hand over every one of them, and only then forget the hints for n2.',
  );
}
