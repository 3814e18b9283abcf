import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { COPIES, KEEPERS, others, STAND_INS } from '../five.ts';
import { kept, stored, storeOf } from '../store.ts';

const [FIRST = '', SECOND = '', THIRD = ''] = KEEPERS;
const [ASKED = ''] = STAND_INS;

/** The write needs fewer members than there are keepers, and only the last keeper answers. */
export async function askNoKeeperToStandIn(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition([FIRST, SECOND], others(FIRST, SECOND));
  await stored(store, ASKED, 'k1', 'one', { w: 2, sloppy: true });
  await store.runFor(50);
  const [absent] = Object.keys((await kept(store, THIRD, 'k1')).hints);
  store.expect(
    absent === undefined,
    `${THIRD} is a keeper of k1 itself, and after a sloppy write (w = 2) it holds a hint of k1 for ${absent}`,
    store.operations.at(-1),
    'A keeper that stands in adds no copy. The stand-ins begin after all `copies` keepers of the walk, whatever `w` is.',
  );
}
