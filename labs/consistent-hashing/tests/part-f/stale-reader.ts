// A keeper that has missed a write is asked for that key itself.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { COPIES, KEEPERS, others, STAND_INS } from '../five.ts';
import { answered, get, kept, listed, stored, storeOf } from '../store.ts';
import { allowForRepair } from './repair-time.ts';

const STALE = KEEPERS.at(-1) ?? '';
/** No keeper, so the read does not need its answer. */
const WRITER = STAND_INS.at(-1) ?? '';

/** Fails the test unless this read repairs the copy of the keeper that serves it. */
export async function expectReaderRepaired(
  subject: Subject<ConsistentHashing>,
  { r, sloppy }: { readonly r: number; readonly sloppy: boolean },
  advice: string,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition([STALE], others(STALE));
  await stored(store, WRITER, 'k1', 'one', { w: 2 });
  // The cut has to drop the copies of the write that are under way.
  await store.runFor(330);
  store.heal();
  // The writer may still send its write, which would do the work of the read.
  store.cutOneWay(WRITER, STALE);
  const read = get(store, STALE, 'k1', r, sloppy);
  await answered(store, read);
  await allowForRepair(store, [STALE]);
  const { values } = await kept(store, STALE, 'k1');
  store.expect(
    values.includes('one'),
    `the keeper ${STALE} missed the write of "one". Then it reached both other keepers, and was asked to ${deed(read)}. A second later it still has ${listed(values)}`,
    read,
    advice,
  );
}
