import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { EVENTUALLY_MS, get, put, storeOf } from '../store.ts';

/** Each keeper answers, but n3 does so while n2 is no member. So the quorum is completed by a join, and not by an answer. */
export async function completeAQuorumByAJoin(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  store.cutOneWay('n1', 'n3');
  const requests = [put(store, 'n1', 'k1', 'one', { w: 3 }), get(store, 'n1', 'k1', 3)];
  await store.runFor(100);
  store.request('n2', { kind: 'leave' });
  await store.runFor(400);
  store.heal();
  await store.runFor(500);
  store.request('n2', { kind: 'join', copies: 3 });
  for (const request of requests) {
    await store.runUntil(() => request.answered, {
      withinMs: EVENTUALLY_MS,
      what: `n1 is asked to ${deed(request)}, and answers`,
      cause: () => ({
        sentence:
          'n1 could reach n2 before n2 left, and n3 only afterwards. Then n2 joined again, and now n1 reaches all three keepers',
        at: request,
        advice:
          'If you keep the answer of a former keeper, it counts again when that member returns, and no further answer may come. So count the answers again when the members change, or begin the request anew.',
      }),
    });
  }
}
