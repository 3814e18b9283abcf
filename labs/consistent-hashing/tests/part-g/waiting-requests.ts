// Scenes in which a request has to wait, although stand-ins are allowed for it or for another.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { deed } from '../causes/unanswered.ts';
import { firstKeyOf, get, put, storeOf } from '../store.ts';

/** n1 stands in, and then becomes a keeper. None of its messages reaches another node. */
export async function turnAStandInIntoAKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  // n1 may stand in for either keeper. Its answer counts once, whether that keeper leaves or stays.
  for (const leaver of ['n2', 'n3']) {
    const store = await storeOf(subject, { nodes: 3, copies: 2 });
    const key = keyWithWalk(['n2', 'n3', 'n1']);
    store.cutOneWay('n1', 'n2');
    store.cutOneWay('n1', 'n3');
    const requests = [
      put(store, 'n1', key, 'one', { w: 2, sloppy: true }),
      get(store, 'n1', key, 2, true),
    ];
    await store.runFor(500);
    store.request(leaver, { kind: 'leave' });
    await store.runFor(700);
    for (const request of requests) {
      store.expect(
        !request.answered,
        `n1 was asked to ${deed(request)}, and said ${request.response?.kind}, but none of its messages has reached another node. At first n1 could stand in. Then ${leaver} left, and n1 became a keeper`,
        request,
        'Count each member once, even if it has answered as a stand-in and as a keeper, or for several keepers.',
      );
    }
  }
}

/** A sloppy write comes while strict requests of the same key wait. */
export async function mixStrictAndSloppy(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  store.partition(['n1'], ['n2']);
  const strict = [put(store, 'n1', key, 'one'), get(store, 'n1', key)];
  put(store, 'n1', key, 'two', { sloppy: true });
  await store.runFor(1000);
  for (const request of strict) {
    store.expect(
      !request.answered,
      `n1 cannot reach n2, the only keeper of ${key}. It was asked to ${deed(request)}, and then got a sloppy write. It said ${request.response?.kind} to the request that is not sloppy`,
      request,
      'Keep `sloppy` and the answers with each waiting request. A stand-in counts only for the sloppy request that asked it.',
    );
  }
}

export async function waitOnASmallRing(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 3 });
  const requests = [
    put(store, 'n1', 'k1', 'one', { w: 3, sloppy: true }),
    get(store, 'n1', 'k1', 3, true),
  ];
  await store.runFor(500);
  for (const request of requests) {
    const kind = request.response?.kind;
    store.expect(
      kind !== 'stored' && kind !== 'found',
      `The ring has only two members. n1 was asked to ${deed(request)}, and said ${kind}`,
      request,
      'A sloppy request needs `w` or `r` different members, too. On a smaller ring it waits until more have joined.',
    );
  }
}
