// Scenes in which a keeper leaves and nothing else happens. They come first, so a failure of a later scene has another cause.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { stored, storeOf } from '../store.ts';
import { expectHandoverEnds } from './open-leave.ts';

export async function leaveALargeRing(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 2 });
  const key = keyWithWalk(['n3', 'n2', 'n1']);
  await stored(store, 'n1', key, 'one', { w: 2 });
  await expectHandoverEnds(store, store.request('n3', { kind: 'leave' }), {
    key,
    value: 'one',
    keepers: ['n1', 'n2'],
    story: `It had to hand ${key} to n1 and n2, and no message was lost`,
    advice:
      'Check that each keeper confirms the key, also one that has it already. Then check that the leaving node handles a confirmation although it is no member, and deletes the key when all keepers have confirmed it.',
  });
}

export async function leaveASmallRing(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  await stored(store, 'n1', 'k1', 'one', { w: 3 });
  await expectHandoverEnds(store, store.request('n3', { kind: 'leave' }), {
    key: 'k1',
    value: 'one',
    keepers: ['n1', 'n2'],
    story: 'The store keeps 3 copies, and n1 and n2 are the only members left',
    advice: 'Wait only for the keepers that there are: a small ring has fewer than `copies`.',
  });
}
