// A keeper that has missed a write is asked for that key itself.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { COPIES, FIVE, KEEPERS, others, STAND_INS } from '../five.ts';
import { answered, get, keepersOf, kept, listed, type Store, stored, storeOf } from '../store.ts';
import { allowForRepair } from './repair-time.ts';

const STALE = KEEPERS.at(-1) ?? '';
/** No keeper, so the read does not need its answer. */
const WRITER = STAND_INS.at(-1) ?? '';
/** The stale keeper misses this key, too, and nobody reads it. If it arrives, a comparison has brought it. */
const UNREAD =
  Array.from({ length: 300 }, (_, index) => `k${index + 2}`).find(
    (key) => String(keepersOf(FIVE, COPIES, key)) === String(KEEPERS),
  ) ?? '';
/** The cut drops the copies of the writes that are under way. Its length decides when the read meets the timers. */
const CUTS_MS = Array.from({ length: 12 }, (_, index) => 330 + 3 * index);
/** A question and its answer take this long in the scene. */
const ANSWERS_MS = 10;

/** Fails the test unless this read repairs the copy of the keeper that serves it. */
export async function expectReaderRepaired(
  subject: Subject<ConsistentHashing>,
  { r, sloppy }: { readonly r: number; readonly sloppy: boolean },
  advice: string,
): Promise<void> {
  for (const cutMs of CUTS_MS) {
    const store = await storeAfterACut(subject, cutMs);
    const read = get(store, STALE, 'k1', r, sloppy);
    // The time for a repair begins with the other answers, also if the own copy is the whole quorum.
    // So a reader may ask for the names of the versions first, and then fetch those that it lacks.
    await store.runFor(ANSWERS_MS);
    await answered(store, read);
    await allowForRepair(store, [STALE]);
    const { values } = await kept(store, STALE, 'k1');
    store.expect(
      values.includes('one'),
      `the keeper ${STALE} missed the write of "one". Then it reached both other keepers, and was asked to ${deed(read)}. A second later it still has ${listed(values)}`,
      read,
      advice,
    );
    // A comparison may have done the work of the read. Then the scene runs again, a moment later.
    if ((await kept(store, STALE, UNREAD)).values.length === 0) return;
  }
}

async function storeAfterACut(subject: Subject<ConsistentHashing>, cutMs: number): Promise<Store> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition([STALE], others(STALE));
  await stored(store, WRITER, 'k1', 'one', { w: 2 });
  await stored(store, WRITER, UNREAD, 'unread', { w: 2 });
  await store.runFor(cutMs);
  store.heal();
  // The writer may still send its write, which would do the work of the read.
  store.cutOneWay(WRITER, STALE);
  return store;
}
