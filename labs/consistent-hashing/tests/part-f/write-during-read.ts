// A member repairs its own copy with the answers to a read. Its copy may have changed since it gave its own answer.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { get, keepersOf, kept, listed, namesUpTo, stored, storeOf } from '../store.ts';

/** A stale keeper serves a read. While it waits for the other keeper, it takes a write which nobody else has. */
export async function writeWhileTheReaderWaits(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  const [reader = '', other = ''] = keepersOf(namesUpTo(2), 2, 'k1');
  store.partition([reader], [other]);
  await stored(store, other, 'k1', 'one');
  // The cut has to drop the copies of the write that are under way.
  await store.runFor(330);
  store.heal();
  const slow = { from: other, to: reader, delayMs: 14, forMs: 100 };
  store.inject({ kind: 'link', atMs: store.nowMs, ...slow });
  get(store, reader, 'k1', 2);
  await store.runFor(6);
  store.cutOneWay(reader, other);
  await stored(store, reader, 'k1', 'two');
  await store.runFor(100);
  const { values } = await kept(store, reader, 'k1');
  store.expect(
    values.includes('two'),
    `${reader} served a read, and acknowledged the write of "two" while it waited for the answer of ${other}. No other node has "two", and after that answer ${reader} has ${listed(values)}`,
    store.operations.at(-1),
    'Your own answer to a read may be out of date when the others arrive. Repair your own copy like any other: reconcile the answers with the versions that you have now.',
  );
}
