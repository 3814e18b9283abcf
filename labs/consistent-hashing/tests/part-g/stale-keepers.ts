import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { COPIES, KEEPERS, STAND_INS } from '../five.ts';
import { storeWithOneCurrentKeeper } from '../part-f/one-current-keeper.ts';
import { found, keepersOf, kept, listed, stored, storeOf } from '../store.ts';

const STALE = KEEPERS.slice(1);
const [READER = ''] = STAND_INS;

/** Two keepers have missed a write. No keeper reaches another, so a comparison cannot do the work of the read. */
export async function repairTwoKeepersByARead(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeWithOneCurrentKeeper(subject);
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

/** Only a stand-in has the write. It reaches no keeper, so its hint cannot do the work of the read. */
export async function repairAKeeperFromAHint(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, copies: 2 });
  const [away = '', stale = '', standIn = '', reader = ''] = keepersOf(store.nodes, 4, 'k1');
  store.partition([standIn], [away, stale, reader]);
  await stored(store, standIn, 'k1', 'one', { sloppy: true });
  // A member may go on sending a write for a while after its answer.
  await store.runFor(1000);
  store.heal();
  store.partition([away], [stale, standIn, reader]);
  store.cutOneWay(standIn, stale);
  // The reader may have stood in itself.
  if (!(await found(store, reader, 'k1', 2, true)).values.includes('one')) return;
  await store.runFor(1000);
  const { values } = await kept(store, stale, 'k1');
  store.expect(
    values.includes('one'),
    `${reader} read k1 from the keeper ${stale} and the stand-in ${standIn}, and found "one" in a hint. A second later ${stale} still has ${listed(values)}`,
    store.operations.at(-1),
    'The current versions are those of all answers, also of stand-ins. Send them to each keeper whose answer lacked one.',
  );
}
