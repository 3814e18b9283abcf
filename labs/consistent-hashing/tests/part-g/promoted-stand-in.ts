import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { deed } from '../causes/unanswered.ts';
import { EVENTUALLY_MS, get, put, storeOf } from '../store.ts';

/** n1 may stand in for either keeper. Then one of them leaves, n1 takes its place, and the other needs a new stand-in. */
export async function replaceAPromotedStandIn(subject: Subject<ConsistentHashing>): Promise<void> {
  const key = keyWithWalk(['n2', 'n3', 'n1', 'n4']);
  for (const [leaver, away] of [
    ['n2', 'n3'],
    ['n3', 'n2'],
  ] as const) {
    const store = await storeOf(subject, { nodes: 4, copies: 2 });
    for (const to of ['n2', 'n3', 'n4']) store.cutOneWay('n1', to);
    const requests = [
      put(store, 'n1', key, 'one', { w: 2, sloppy: true }),
      get(store, 'n1', key, 2, true),
    ];
    await store.runFor(300);
    store.request(leaver, { kind: 'leave' });
    await store.runFor(300);
    store.heal();
    store.cutOneWay('n1', leaver);
    store.cutOneWay('n1', away);
    for (const request of requests) {
      await store.runUntil(() => request.answered, {
        withinMs: EVENTUALLY_MS,
        what: `n1 is asked to ${deed(request)}, and answers`,
        cause: () => ({
          sentence: `At first n1 reached nobody, and could stand in itself. Then ${leaver} left, and n1 became a keeper. The other keeper, ${away}, is still silent, but n1 now reaches n4, which can stand in`,
          at: request,
          advice:
            'A stand-in that becomes a keeper stands in for nobody any more. When the members change, find the keepers and the stand-ins of each waiting request anew.',
        }),
      });
    }
  }
}
