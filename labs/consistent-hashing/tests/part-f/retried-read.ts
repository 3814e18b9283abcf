// A scene of F5: a read has to ask again before it meets a stale copy.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { COPIES, KEEPERS, others, STAND_INS } from '../five.ts';
import { answered, get, kept, listed, stored, storeOf } from '../store.ts';
import { allowForRepair } from './repair-time.ts';

const [WRITER = '', , STALE = ''] = KEEPERS;
const [OUTSIDER = ''] = STAND_INS;

export async function repairAfterARetry(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition([STALE], others(STALE));
  await stored(store, WRITER, 'k1', 'one', { w: 2 });
  const read = get(store, OUTSIDER, 'k1', COPIES);
  await store.runFor(ROUND_TRIP_MS);
  store.heal();
  // Only the reader reaches the stale keeper, so no comparison of keepers repairs it.
  for (const node of others(STALE, OUTSIDER)) store.cutOneWay(node, STALE);
  await answered(store, read);
  await allowForRepair(store, [STALE, OUTSIDER]);
  const { values } = await kept(store, STALE, 'k1');
  store.expect(
    values.includes('one'),
    `${STALE} missed the write of "one". ${OUTSIDER} read k1 from all three keepers, and had to ask ${STALE} again. A second after the answer, ${STALE} still has ${listed(values)}`,
    read,
    'A read repairs stale keepers, however often it had to ask. Keep the answers of all its tries, and compare each with the current versions.',
  );
}
