import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { COPIES, KEEPERS, others, STAND_INS } from '../five.ts';
import { found, kept, listed, stored, storeOf } from '../store.ts';

const [WRITER = '', ...STALE] = KEEPERS;
const [READER = ''] = STAND_INS;

/** Two keepers have missed a write. No keeper reaches another, so a comparison cannot do the work of the read. */
export async function repairTwoKeepersByARead(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition([WRITER], others(WRITER));
  await stored(store, WRITER, 'k1', 'one');
  // The cut has to drop the copies of the write that are under way.
  await store.runFor(330);
  store.heal();
  for (const from of KEEPERS) for (const to of KEEPERS) if (to !== from) store.cutOneWay(from, to);
  await found(store, READER, 'k1', COPIES);
  await store.runFor(1000);
  for (const keeper of STALE) {
    const { values } = await kept(store, keeper, 'k1');
    store.expect(
      values.includes('one'),
      `the keepers ${STALE.join(' and ')} missed the write of "one", and reach no other keeper. ${READER} read k1 from all three keepers, and a second later ${keeper} still has ${listed(values)}`,
      store.operations.at(-1),
      'A read repairs every stale keeper, not only the first (F5). The member that asked sends each of them the current versions.',
    );
  }
}
