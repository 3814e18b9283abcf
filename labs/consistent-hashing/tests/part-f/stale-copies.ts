// A scene of F5: two keepers are stale, and only the read can repair them.
// A member may send a write until every keeper has confirmed it. So the writer never reaches the stale keepers again.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { whyNotRepaired } from '../causes/failed-repair.ts';
import { COPIES, FIVE, KEEPERS, STAND_INS } from '../five.ts';
import { answered, type Asked, found, get, keepersOf, kept, listed } from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';
import { allowForRepair } from './repair-time.ts';

const [CURRENT = '', ...STALE] = KEEPERS;
const [OUTSIDER = '', WRITER = ''] = STAND_INS;
const KEYS = Array.from({ length: 300 }, (_, index) => `k${index + 1}`).filter((key) =>
  keepersOf(FIVE, COPIES, key).every((keeper) => KEEPERS.includes(keeper)),
);

/** The values of each key at the stale keepers. The later writes replace those that are not current. */
const STALE_COPIES = [[], ['v'], ['old', 'older'], ['old', 'older', 'oldest']].map(
  (values, index) => {
    const key = KEYS[index] ?? '';
    return { key, before: values.map((value) => `${value}-${key}`) };
  },
);

const currentValuesOf = (key: string): readonly string[] => [`v-${key}`, `w-${key}`];

export async function repairEveryStaleCopy(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const reader of [OUTSIDER, STALE[0] ?? '']) {
    const store = await storeWithStaleCopies(subject);
    for (const to of STALE.filter((keeper) => keeper !== reader)) {
      for (const from of KEEPERS) if (from !== reader && from !== to) store.cutOneWay(from, to);
    }
    for (const keeper of STALE) store.cutOneWay(WRITER, keeper);
    const reads = STALE_COPIES.map(({ key }) => ({ key, read: get(store, reader, key, COPIES) }));
    await answered(store, ...reads.map(({ read }) => read));
    await allowForRepair(store, [...STALE.filter((keeper) => keeper !== reader), reader]);
    for (const { key, read } of reads) await expectRepaired(store, key, read);
  }
}

async function storeWithStaleCopies(subject: Subject<ConsistentHashing>): Promise<Store> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  const missed = [];
  for (const { key, before } of STALE_COPIES) {
    for (const value of before) await stored(store, WRITER, key, value, { w: COPIES });
    const values = currentValuesOf(key).filter((value) => !before.includes(value));
    const { context } = await found(store, WRITER, key, COPIES);
    missed.push({ key, values, context: values.length === 2 ? context : [] });
  }
  store.partition(STALE, [CURRENT, WRITER, OUTSIDER]);
  for (const { key, values, context } of missed) {
    for (const value of values) await stored(store, WRITER, key, value, { context });
  }
  // The cut has to drop the copies of the write that are under way.
  await store.runFor(ROUND_TRIP_MS);
  store.heal();
  return store;
}

async function expectRepaired(store: Store, key: string, read: Asked): Promise<void> {
  const current = currentValuesOf(key);
  const copies = new Map<NodeId, readonly string[]>();
  for (const keeper of STALE) copies.set(keeper, (await kept(store, keeper, key)).values);
  const stale = STALE.filter((keeper) => String(copies.get(keeper)) !== String(current));
  const [keeper] = stale;
  if (keeper === undefined) return;
  const values = copies.get(keeper) ?? [];
  const sentence =
    `the keepers ${STALE.join(' and ')} missed writes of ${key}, and only ${CURRENT} had both ${listed(current)}. ` +
    `${read.node} read all three keepers, and a second later ${keeper} has ${listed(values)}`;
  if (keeper === read.node) {
    store.expect(
      false,
      sentence,
      read,
      'The member that asked may be a stale keeper itself. Compare your own answer with the current versions like any other (isSame), and store reconcile([...own, ...current]).',
    );
  }
  store.expect(
    stale.length > 1,
    `${sentence}. The other stale keeper is repaired`,
    read,
    'A read repairs every stale keeper, not only the first or the last. Compare each answer with the current versions, and send them to each keeper that differs.',
  );
  const cause = whyNotRepaired(store, read, keeper, current, values);
  store.expect(
    false,
    cause ? `${sentence}. ${cause.sentence}` : sentence,
    cause?.at ?? read,
    cause?.advice ??
      'Send all current versions with their pasts to each keeper whose answer differs from them (isSame). The keeper stores reconcile([...own, ...arrived]).',
  );
}
