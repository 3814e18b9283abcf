// A put and a handover may share a kind of message. A late answer to the one must not count for the other.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { answered, kept, namesUpTo, put, storeOf } from '../store.ts';

const LATEST_MS = 3000;

/** n2 confirms some puts, leaves and joins again. Copies of its confirmations arrive while only n1 has the keys. */
export async function hearOldAnswersToPuts(
  subject: Subject<ConsistentHashing>,
  keys: readonly string[],
): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  store.inject({
    kind: 'link',
    atMs: store.nowMs,
    from: 'n2',
    to: 'n1',
    duplicateProbability: 1,
    delayMs: { kind: 'uniform', minMs: LATEST_MS / 2, maxMs: LATEST_MS },
    forMs: 20,
  });
  await answered(store, ...keys.map((key) => put(store, 'n1', key, `v-${key}`)));
  await answered(store, store.request('n2', { kind: 'leave' }));
  store.cutOneWay('n1', 'n2');
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  await store.runFor(LATEST_MS);
  for (const key of keys) {
    const values = [];
    for (const node of namesUpTo(2)) values.push(...(await kept(store, node, key)).values);
    store.expect(
      values.includes(`v-${key}`),
      `n2 confirmed the put of ${key}, left, and joined again. Nothing has reached n2 since, but late copies of its answer to the put have reached n1. Now nobody has ${key}`,
      undefined,
      'Delete a key only for the answer to its current handover. An answer to a put confirms no handover, also when that put is long done. Give the two different kinds of message, or numbers from one counter.',
    );
  }
}
