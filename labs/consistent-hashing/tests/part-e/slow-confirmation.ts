import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { oneUnderEach } from '../backlog.ts';
import { answered, eventually, expectKept, firstKeyOf, kept, stored, storeOf } from '../store.ts';

/** Long enough for the key to go to n2 and back meanwhile. */
const SLOW_MS = 4000;

/**
 * The first confirmations of n2 arrive when the key has come back, and n1 hands it over for the second time. Nothing is
 * left to chance, so it does not matter whether a member confirms each key alone, or many in one message.
 */
export async function confirmSlowly(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  await stored(store, 'n1', key, 'one');
  store.cutOneWay('n1', 'n2');
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  await store.runFor(100);
  store.heal();
  const forMs = 500;
  const untilMs = store.nowMs + forMs + SLOW_MS;
  store.inject({ kind: 'link', atMs: store.nowMs, from: 'n2', to: 'n1', delayMs: SLOW_MS, forMs });
  await expectKept(store, store.nodes, 1, oneUnderEach([key]));
  await answered(store, store.request('n2', { kind: 'leave' }));
  await store.runFor(200);
  await expectKept(store, ['n1'], 1, oneUnderEach([key]));
  store.cutOneWay('n1', 'n2');
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  await store.runFor(Math.max(1, untilMs - store.nowMs));
  store.heal();
  await eventually(
    store,
    async () => {
      for (const node of store.nodes) {
        if ((await kept(store, node, key)).values.includes('one')) return undefined;
      }
      return `${key} went to n2, whose first confirmations took ${SLOW_MS / 1000} seconds. Meanwhile n2 left, handed the key back, and joined again, but nothing reached it then. Nobody keeps ${key} any more`;
    },
    'n1 took a confirmation of the first handover for one of the second. Give each handover a new number, let the confirmation repeat it, and delete the key only if the numbers are equal. The key and its value are the same both times, so they do not tell the two apart.',
  );
}
