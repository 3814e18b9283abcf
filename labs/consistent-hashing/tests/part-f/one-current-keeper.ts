// Two keepers have missed a write. No keeper reaches another, so a comparison cannot do the work of a read.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { COPIES, KEEPERS, others, STAND_INS } from '../five.ts';
import { answered, foundBy, get, kept, listed, type Store, stored, storeOf } from '../store.ts';

const [WRITER = '', STALE = '', AWAY = ''] = KEEPERS;
const [READER = ''] = STAND_INS;

/** Only the first keeper of k1 has the value "one". */
export async function storeWithOneCurrentKeeper(
  subject: Subject<ConsistentHashing>,
): Promise<Store> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition([WRITER], others(WRITER));
  await stored(store, WRITER, 'k1', 'one');
  // The cut has to drop the copies of the write that are under way.
  await store.runFor(330);
  store.heal();
  for (const from of KEEPERS) for (const to of KEEPERS) if (to !== from) store.cutOneWay(from, to);
  return store;
}

/** Fails the test unless this read repairs the stale keeper that answers, although the third keeper never does. */
export async function repairWhileAKeeperIsAway(
  subject: Subject<ConsistentHashing>,
  { r, sloppy }: { readonly r: number; readonly sloppy: boolean },
  advice: string,
): Promise<void> {
  const store = await storeWithOneCurrentKeeper(subject);
  for (const node of STAND_INS) store.cutOneWay(node, AWAY);
  const read = get(store, READER, 'k1', r, sloppy);
  await answered(store, read);
  // Other scenes judge what a read finds.
  if (!foundBy(store, read).values.includes('one')) return;
  await store.runFor(1000);
  const { values } = await kept(store, STALE, 'k1');
  store.expect(
    values.includes('one'),
    `the keeper ${STALE} missed the write of "one". ${READER} was asked to ${deed(read)}, reached every keeper but ${AWAY}, and found "one". A second later ${STALE} still has ${listed(values)}`,
    read,
    advice,
  );
}
