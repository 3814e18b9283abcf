// Scenes in which the members change while a sloppy request waits.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { deed } from '../causes/unanswered.ts';
import { get, kept, put, storeOf } from '../store.ts';

/** A timer that all requests share may fire right after one of them. It does not do so at each of these times. */
const STARTS_MS = [0, 7, 14];

/** n1 hears of a join after 5 ms. The answer of the keeper takes 10 ms. */
export async function joinDuringAWrite(subject: Subject<ConsistentHashing>): Promise<void> {
  const key = keyWithWalk(['n2', 'n1', 'n3']);
  for (const startMs of STARTS_MS) {
    const store = await storeOf(subject, { nodes: 3, members: 2, copies: 1 });
    await store.runFor(startMs);
    put(store, 'n1', key, 'one', { sloppy: true });
    store.request('n3', { kind: 'join', copies: 1 });
    await store.runFor(6);
    const { hints } = await kept(store, 'n1', key);
    if (hints['n2']?.includes('one') !== true) return;
    store.expect(
      startMs !== STARTS_MS.at(-1),
      `n1 took a sloppy write of ${key} while n3 joined. After 6 ms n1 stands in for the keeper n2, which can be reached and has had no time to answer`,
      store.operations.at(-1),
      'Give a keeper ROUND_TRIP_MS to answer before you ask a stand-in. If you ask again when the members change, that does not make a keeper silent.',
    );
  }
}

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
