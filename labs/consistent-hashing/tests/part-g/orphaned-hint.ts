import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk, oneUnderEach } from '../backlog.ts';
import { expectKept, stored, storeOf } from '../store.ts';

/** n1 hears that the keeper of its hint has left, and its first messages to the next keeper are lost. */
export async function handOverAnOrphanedHint(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  const key = keyWithWalk(['n3', 'n2', 'n1']);
  store.cutOneWay('n1', 'n2');
  store.cutOneWay('n1', 'n3');
  await stored(store, 'n1', key, 'one', { sloppy: true });
  store.request('n3', { kind: 'leave' });
  await store.runFor(1000);
  store.heal();
  await expectKept(
    store,
    ['n1', 'n2'],
    1,
    oneUnderEach([key]),
    'n1 held the only copy, as a hint for n3. Then n3 left, and for a second no message of n1 arrived. Hand such a hint over like a key: keep it, and send it again until the new keeper has confirmed it.',
  );
}
