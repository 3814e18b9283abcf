import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { eventually, expectKept, firstKeyOf, found, misplaced, stored, storeOf } from '../store.ts';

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
  await eventually(store, async () => {
    const seen = await misplaced(store, store.nodes, 2, new Map([['k1', ['both']]]));
    const response = seen?.look?.response;
    const isBeside = response?.kind === 'kept' && response.values.includes('both');
    const advice = isBeside
      ? 'They stand beside it now. Send each version with its past, and store reconcile([...own, ...arrived]).'
      : 'A copy with more versions may be the stale one. Compare the names of the versions, and let reconcile say which stand.';
    return (
      seen && {
        ...seen,
        advice: `n2 missed the write of "both", which replaces "left" and "right". ${advice}`,
      }
    );
  });
}

/** n2 misses two writes that stand side by side. */
export async function repairTwoValues(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  const values = ['left', 'right'];
  store.partition(['n1'], ['n2']);
  for (const value of values) await stored(store, 'n1', 'k1', value);
  await store.runFor(500);
  store.heal();
  await expectKept(
    store,
    store.nodes,
    2,
    new Map([['k1', values]]),
    'n2 missed two writes that stand side by side. Compare and send every version of a key, not only the first or the last.',
  );
}
