import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf, oneUnderEach } from '../backlog.ts';
import { deed } from '../causes/unanswered.ts';
import { EVENTUALLY_MS, expectKept, get, put, storeOf } from '../store.ts';

/** n2 takes a write and a read, and leaves before it reaches their owner. It may refuse them then, but it must answer. */
export async function leaveWhileRequestsWait(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const [written = '', read = ''] = manyKeysOf('n1', store.nodes, 2);
  store.partition(['n1'], ['n2']);
  const write = put(store, 'n2', written, 'one');
  const requests = [write, get(store, 'n2', read)];
  await store.runFor(10);
  store.request('n2', { kind: 'leave' });
  await store.runFor(300);
  store.heal();
  for (const request of requests) {
    await store.runUntil(() => request.answered, {
      withinMs: EVENTUALLY_MS,
      what: `n2 is asked to ${deed(request)}, and answers`,
      cause: () => ({
        sentence:
          'n2 took the request as a member, and was asked to leave while it could not reach the owner n1. Now it reaches n1 again',
        at: request,
        advice:
          'A node that leaves still answers the requests that it took before. So it keeps them, asks again by a timer, and handles the replies, also when this.isMember() is false.',
      }),
    });
  }
  if (write.response?.kind === 'stored')
    await expectKept(store, ['n1'], 1, oneUnderEach([written]));
}
