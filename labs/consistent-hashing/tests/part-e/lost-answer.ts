import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf } from '../backlog.ts';
import { deed } from '../causes/unanswered.ts';
import { EVENTUALLY_MS, get, put, storeOf } from '../store.ts';

/** The questions reach the owner, and its first answers are lost. */
export async function loseTheFirstAnswers(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const [written = '', read = ''] = manyKeysOf('n2', store.nodes, 2);
  store.cutOneWay('n2', 'n1');
  const requests = [put(store, 'n1', written, 'one'), get(store, 'n1', read)];
  await store.runFor(100);
  store.heal();
  for (const request of requests) {
    await store.runUntil(() => request.answered, {
      withinMs: EVENTUALLY_MS,
      what: `n1 is asked to ${deed(request)}, and answers`,
      cause: () => ({
        sentence:
          'n1 could reach the owner n2 all the time, but for the first 100 ms all messages from n2 to n1 were lost',
        at: request,
        advice:
          'An answer may be lost, too. So n1 asks again by a timer, for a get as for a put. And n2 answers a repeated question each time, also if it has stored that write already.',
      }),
    });
  }
}
