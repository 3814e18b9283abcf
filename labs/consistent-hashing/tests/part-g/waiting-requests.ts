// A scene in which the members change while a sloppy request waits.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { deed } from '../causes/unanswered.ts';
import { get, put, storeOf } from '../store.ts';

/** n1 stands in, and then becomes a keeper. None of its messages reaches another node. */
export async function turnAStandInIntoAKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 2 });
  const key = keyWithWalk(['n2', 'n3', 'n1']);
  store.cutOneWay('n1', 'n2');
  store.cutOneWay('n1', 'n3');
  const requests = [
    put(store, 'n1', key, 'one', { w: 2, sloppy: true }),
    get(store, 'n1', key, 2, true),
  ];
  await store.runFor(500);
  store.request('n2', { kind: 'leave' });
  await store.runFor(700);
  for (const request of requests) {
    store.expect(
      !request.answered,
      `n1 was asked to ${deed(request)}, and said ${request.response?.kind}, but none of its messages has reached another node. At first n1 could stand in. Then n2 left, and n1 became a keeper`,
      request,
      'Count each member once, even if it has answered as a stand-in and as a keeper, or for several keepers.',
    );
  }
}
