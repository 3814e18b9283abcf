// On a ring with fewer bits, a key just after a point falls on that point. The keys of other scenes are never so close to one.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { closePlaces } from '../close-places.ts';
import { eventually, joinAll, keepersOf, kept, namesUpTo, stored } from '../store.ts';

export async function writeJustAfterAPoint(subject: Subject<ConsistentHashing>): Promise<void> {
  const { key, passed } = closePlaces();
  let members = ['n1', passed];
  // The next point must belong to another member.
  while (keepersOf(members, 1, key)[0] === passed) members = [...namesUpTo(members.length), passed];
  const [owner = ''] = keepersOf(members, 1, key);
  const store = subject.cluster({
    nodes: Object.fromEntries(members.map((name) => [name, 'node'])),
    network: { delayMs: 5 },
  });
  await joinAll(store, members, 1);
  await stored(store, passed, key, 'one');
  await eventually(
    store,
    async () =>
      (await kept(store, owner, key)).values.includes('one')
        ? undefined
        : `${key} stands just after a point of ${passed}, so it belongs to ${owner}, which has the next point. ${passed} said stored, but ${owner} does not have the key`,
    'The key and the point have the same first 32 bits. The store’s ring has 53 bits: pass 53 to placeOf, for points and keys alike.',
  );
}
