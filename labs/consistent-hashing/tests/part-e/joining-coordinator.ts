import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf } from '../backlog.ts';
import { deed } from '../causes/unanswered.ts';
import { answered, EVENTUALLY_MS, get, put, storeOf } from '../store.ts';

export async function joinWhileRequestsWait(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const leavesFirst of [false, true]) await joinAgain(subject, leavesFirst);
}

/** n2 takes a write and a read, and is asked to join again before it reaches their owner. */
async function joinAgain(subject: Subject<ConsistentHashing>, leavesFirst: boolean): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const [written = '', read = ''] = manyKeysOf('n1', store.nodes, 2);
  store.partition(['n1'], ['n2']);
  const requests = [put(store, 'n2', written, 'one'), get(store, 'n2', read)];
  await store.runFor(10);
  if (leavesFirst) {
    store.request('n2', { kind: 'leave' });
    await store.runFor(10);
  }
  const join = store.request('n2', { kind: 'join', copies: 1 });
  await answered(store, join);
  store.heal();
  for (const request of requests) {
    await store.runUntil(() => request.answered, {
      withinMs: EVENTUALLY_MS,
      what: `n2 is asked to ${deed(request)}, and answers`,
      cause: () => ({
        sentence: `n2 was asked ${leavesFirst ? 'to leave and ' : ''}to join again while the request waited for the owner n1`,
        at: join,
        advice:
          'A join is no fresh start, even after a leave. A node keeps its waiting requests and their timers, and goes on asking.',
      }),
    });
  }
}
