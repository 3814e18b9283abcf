import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { EVENTUALLY_MS, put, storeOf } from '../store.ts';

/** The first tries of two writes are lost. From then on only the later write can reach its quorum. */
export async function retryBehindAWaitingWrite(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  store.partition(['n1'], ['n2', 'n3']);
  put(store, 'n1', 'k1', 'one', { w: 3 });
  const later = put(store, 'n1', 'k1', 'two', { w: 2 });
  await store.runFor(ROUND_TRIP_MS);
  store.heal();
  store.partition(['n1', 'n2'], ['n3']);
  await store.runUntil(() => later.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'n1 is asked to write two under k1 (w = 2), and answers',
    cause: () => ({
      sentence:
        'The first try was lost, but now the keepers n1 and n2 reach each other. An earlier write of k1 (w = 3) waits at n1, because n3 is still cut off',
      at: later,
      advice:
        'Ask again for every waiting request, not only for the oldest, or the oldest of each key. A request that lacks its quorum must not hold up the others.',
    }),
  });
}
