import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { found, listed, stored, storeOf } from '../store.ts';

/** Two answers to a read have the same value from different writes. */
export async function expectEqualValuesCovered(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  store.partition(['n1'], ['n2']);
  for (const node of store.nodes) await stored(store, node, 'k1', 'one');
  await store.runFor(520);
  store.heal();
  const { context } = await found(store, 'n1', 'k1', 2);
  const read = store.operations.at(-1);
  await stored(store, 'n1', 'k1', 'two', { w: 2, context });
  const { values } = await found(store, 'n1', 'k1', 2);
  store.expect(
    String(values) === 'two',
    `n1 and n2 each stored "one" under k1 during a partition. A client read both, and wrote "two" with that context. That has to replace both writes, but a read now finds ${listed(values)}`,
    read,
    'First make F2 pass. Answers with equal values may have different versions. Reconcile the versions of all answers, and make the context of them all.',
  );
}
