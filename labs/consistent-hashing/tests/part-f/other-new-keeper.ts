// A scene of F14: a key gets two new keepers, and no message reaches one of them.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { eventually, kept, stored, storeOf } from '../store.ts';
import { keyWhoseWalk } from '../walks.ts';

const COPIES = 2;

export async function handOverPastAnAbsentKeeper(
  subject: Subject<ConsistentHashing>,
): Promise<void> {
  await handOver(subject, 'n2', 'n3');
  await handOver(subject, 'n3', 'n2');
}

async function handOver(
  subject: Subject<ConsistentHashing>,
  away: string,
  near: string,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 1, copies: COPIES });
  const { key } = keyWhoseWalk(store.nodes, (walk) => walk.at(-1) === 'n1');
  await stored(store, 'n1', key, 'one');
  for (const node of [away, near]) {
    store.cutOneWay('n1', node);
    store.request(node, { kind: 'join', copies: COPIES });
  }
  await store.runFor(200);
  store.heal();
  for (const from of ['n1', near]) store.cutOneWay(from, away);
  await eventually(
    store,
    async () =>
      (await kept(store, near, key)).values.includes('one')
        ? undefined
        : `n2 and n3 joined, and are to keep ${key} in the place of n1. No message reaches ${away}. n1 reaches ${near}, but ${near} has no copy`,
    'Send the key to every keeper that has not confirmed it, each time that your timer fires. If you wait for one keeper before you go to the next, an absent one holds up all others.',
  );
}
