// Scenes in which a hint is the only copy of a write while members join and leave.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk, manyKeysOf, oneUnderEach } from '../backlog.ts';
import { answered, expectKept, firstKeyOf, keepersOf, namesUpTo } from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';
import { healWithoutNews, withholdNews, WITHOUT_NEWS_MS } from './withheld-news.ts';

const THREE = namesUpTo(3);
/** A key whose walk is n3, n2, n1. */
const KEY = manyKeysOf('n3', THREE, 30).find((key) => keepersOf(THREE, 2, key)[1] === 'n2') ?? 'k1';

export async function joinAgainWithAHint(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n1', store.nodes);
  store.partition(['n1'], ['n2']);
  await stored(store, 'n2', key, 'one', { sloppy: true });
  // A member may go on sending a write for a while after its answer.
  await store.runFor(500);
  store.request('n2', { kind: 'leave' });
  await store.runFor(10);
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  // The cut has to drop the copies of the hint that are under way.
  await store.runFor(50);
  store.heal();
  await expectKept(
    store,
    store.nodes,
    1,
    oneUnderEach([key]),
    `n2 took the write of ${key} for n1, began to leave, and joined again. Neither a leave nor a join ends a hint: keep it, and go on sending it.`,
  );
}

export async function askAStandInThatLeft(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  withholdNews(store, 'n1');
  await answered(store, store.request('n2', { kind: 'leave' }));
  await writeWithoutTheKeeper(store);
  await expectKept(
    store,
    ['n1', 'n3'],
    1,
    oneUnderEach([KEY]),
    'n2 was next on the walk, and n1 had not heard that it has left. If a node that has left confirms a hint, it keeps the hint and delivers it like a member.',
  );
}

export async function standInForAStranger(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 2, copies: 1 });
  withholdNews(store, 'n2');
  await answered(store, store.request('n3', { kind: 'join', copies: 1 }));
  await store.runFor(10);
  await writeWithoutTheKeeper(store);
  await expectKept(
    store,
    THREE,
    1,
    oneUnderEach([KEY]),
    'n2 was next on the walk, and had not heard that the keeper n3 has joined. Keep a hint for a node that you do not know, or hand it over like a key of your own.',
  );
}

/** n1 has a copy that it cannot hand to n2, and a hint of the same key for n2. After `quietMs`, n2 leaves. */
export async function inheritAHintBesideACopy(
  subject: Subject<ConsistentHashing>,
  quietMs: number,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  await stored(store, 'n1', key, 'direct');
  store.cutOneWay('n1', 'n2');
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  await store.runFor(100);
  await stored(store, 'n1', key, 'hinted', { sloppy: true });
  if (quietMs > 0) await store.runFor(quietMs);
  store.request('n2', { kind: 'leave' });
  await store.runFor(500 + quietMs);
  store.heal();
  await expectKept(
    store,
    ['n1'],
    1,
    new Map([[key, ['direct', 'hinted']]]),
    `n1 had a copy of ${key}, and a hint of it for n2. Then n2 left, and n1 became the keeper. Reconcile such a hint with your copy: neither replaces the other.`,
  );
}

/** A keeper leaves, or a new member takes its place. The stand-in delivers its hint before it hears of that. */
export async function deliverToAFormerKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const [keeper, standIn, node, change, members, told] of [
    ['n2', 'n1', 'n2', { kind: 'leave' }, ['n1'], 'n2 has left'],
    ['n1', 'n2', 'n3', { kind: 'join', copies: 1 }, THREE, 'n3 has taken the place of n1'],
  ] as const) {
    const store = await storeOf(subject, { nodes: 3, members: 2, copies: 1 });
    const key = keyWithWalk(['n3', keeper, standIn]);
    store.partition([keeper, 'n3'], [standIn]);
    await stored(store, standIn, key, 'one', { sloppy: true });
    store.request(node, change);
    await store.runFor(500);
    await healWithoutNews(store, standIn);
    await store.runFor(WITHOUT_NEWS_MS);
    await expectKept(
      store,
      members,
      1,
      oneUnderEach([key]),
      `${standIn} stood in for ${keeper}, and reached it again before it heard that ${told}. If a former keeper confirms a hint, it keeps the value and hands it over like a key of its own.`,
    );
  }
}

async function writeWithoutTheKeeper(store: Store): Promise<void> {
  store.partition(['n1', 'n2'], ['n3']);
  await stored(store, 'n1', KEY, 'one', { sloppy: true });
  await store.runFor(WITHOUT_NEWS_MS);
  store.heal();
}
