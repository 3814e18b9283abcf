import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { answered, expectKept, firstKeyOf, kept, listed, stored, storeOf } from '../store.ts';

/** With one copy, no other keeper can make up for a version that the handover leaves out. */
export async function handOverTwoValues(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  const values = ['one', 'two'];
  for (const value of values) await stored(store, 'n2', key, value);
  const before = (await kept(store, 'n2', key)).values;
  await answered(store, store.request('n2', { kind: 'leave' }));
  const after = (await kept(store, 'n1', key)).values;
  await expectKept(store, ['n1'], 1, new Map([[key, values]]), adviceOn(before, after));
}

/** Compares the values of n2 before its leave with those of n1 after it. */
function adviceOn(before: readonly string[], after: readonly string[]): string | undefined {
  if (before.length < 2) {
    return `First make F2 pass. n2 had ${listed(before)} before it left, so the handover is not the cause. Neither write has seen the other, so both values must stay.`;
  }
  return after.length === 1
    ? '"one" and "two" stood side by side at n2 when it left. A handover carries every version of its key, and the new keeper reconciles them all with its own. Delete the key only when every version is confirmed.'
    : undefined;
}
