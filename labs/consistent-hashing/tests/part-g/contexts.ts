import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { expectKept, firstKeyOf, found, stored, storeOf } from '../store.ts';

/** A client reads a value that exists only as a hint, and replaces it. */
export async function replaceAHintedValue(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', key, 'one', { sloppy: true });
  const { context } = await found(store, 'n1', key, 1, true);
  await stored(store, 'n1', key, 'two', { sloppy: true, context });
  store.heal();
  await expectKept(
    store,
    store.nodes,
    1,
    new Map([[key, ['two']]]),
    'A client read one from a hint, and wrote two with the context of that read. A context covers all values that the read returns, also those of stand-ins. A hint keeps the past of each version.',
  );
}

/** n2 misses the write that replaces two values. So the stale copy has more versions than the current one. */
export async function repairAMissedMerge(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  for (const value of ['left', 'right']) await stored(store, 'n2', 'k1', value, { w: 2 });
  const { context } = await found(store, 'n1', 'k1', 2);
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', 'k1', 'both', { context });
  await store.runFor(500);
  store.heal();
  await expectKept(
    store,
    store.nodes,
    2,
    new Map([['k1', ['both']]]),
    'n2 missed the write of "both", which replaces "left" and "right". A copy with more versions may be the stale one. Compare the names of the versions, and let reconcile say which stand.',
  );
}
