import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { EVENTUALLY_MS, get, storeOf } from '../store.ts';

/** Two of three keepers are a quorum, also if neither has a value. */
export async function readNothingFromAQuorum(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  store.partition(['n1', 'n2'], ['n3']);
  const read = get(store, 'n1', 'k1', 2);
  await store.runUntil(() => read.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'n1 is asked to read k1 (r = 2), and answers',
    cause: () => ({
      sentence:
        'Nobody wrote k1. The keeper n3 is cut off, but the keepers n1 and n2 reach each other, and are a quorum',
      at: read,
      advice:
        'An answer without a value counts for `r` like any other. If `r` keepers have nothing, say found with no values, and do not wait for the other keepers.',
    }),
  });
}
