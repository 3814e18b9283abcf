import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { answered, expectKept, firstKeyOf, stored, storeOf } from '../store.ts';

/** With one copy, no other keeper can make up for a version that the handover leaves out. */
export async function handOverTwoValues(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  const values = ['one', 'two'];
  for (const value of values) await stored(store, 'n2', key, value);
  await answered(store, store.request('n2', { kind: 'leave' }));
  await expectKept(
    store,
    ['n1'],
    1,
    new Map([[key, values]]),
    'First make F2 pass. "one" and "two" stood side by side at n2 when it left. A handover carries every version of its key, and the new keeper reconciles them all with its own. Delete the key only when every version is confirmed.',
  );
}
