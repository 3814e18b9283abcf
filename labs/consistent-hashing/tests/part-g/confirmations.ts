// Scenes in which a node gets a confirmation of one value of a key, while it has the only copy of another.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk, manyKeysOf } from '../backlog.ts';
import { expectKeptOrExplain } from '../causes/wrong-look.ts';
import { answered, expectKept, firstKeyOf, found, listed, put } from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';
import { healWithoutNews } from './withheld-news.ts';

/** Long enough for a timer to send a key or a hint. */
const SENT_MS = 300;
const LATE_MS = 1500;

/** n2 confirms a hint several times. The first confirmations arrive last, when n1 has a new hint of that key. */
export async function confirmAnEarlierHint(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  store.cutOneWay('n1', 'n2');
  await stored(store, 'n1', key, 'one', { sloppy: true });
  store.heal();
  await delayConfirmations(store, 'n2', 'n1');
  await store.runFor(SENT_MS);
  store.cutOneWay('n1', 'n2');
  await stored(store, 'n1', key, 'two', { sloppy: true });
  await store.runFor(LATE_MS);
  store.heal();
  await expectKept(
    store,
    store.nodes,
    1,
    new Map([[key, ['one', 'two']]]),
    'n1 stood in for n2 twice, and messages of n2 from the first time arrived during the second. A confirmation of an earlier hint must not delete a new one: let it name the versions, or a number that you never use again.',
  );
}

/** As above, but both writes have the same value. A write that replaces only the first shows whether the second is left. */
export async function confirmAnEqualValue(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  store.cutOneWay('n1', 'n2');
  await stored(store, 'n1', key, 'one', { sloppy: true });
  store.heal();
  await delayConfirmations(store, 'n2', 'n1');
  const { context } = await found(store, 'n2', key);
  store.cutOneWay('n1', 'n2');
  await stored(store, 'n1', key, 'one', { sloppy: true });
  await store.runFor(LATE_MS);
  store.heal();
  await expectKept(store, store.nodes, 1, new Map([[key, ['one']]]));
  await stored(store, 'n2', key, 'two', { context });
  const { values } = await found(store, 'n2', key);
  store.expect(
    values.includes('one'),
    `n1 stood in for n2 in two writes of "one" under ${key}, and n2 confirmed the first hint late. No client has read the second write, but after a write that replaced the first, a read finds ${listed(values)}`,
    store.operations.at(-1),
    'Two writes may have the same value. Tell the versions of a hint apart by their names, when you store them and when the keeper confirms them.',
  );
}

/** n1 has a copy and a hint of each key for n2. Most messages are lost, so n2 may get either one first. */
export async function confirmACopyOrAHint(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
  const keys = manyKeysOf('n2', store.nodes, 16);
  for (const key of keys) await stored(store, 'n1', key, 'direct');
  store.cutOneWay('n1', 'n2');
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  await store.runFor(50);
  await answered(store, ...keys.map((key) => put(store, 'n1', key, 'hinted', { sloppy: true })));
  store.heal();
  const { nowMs: atMs } = store;
  // The cut lasts a moment longer. Otherwise all messages that are under way would arrive.
  store.inject({ kind: 'partition', atMs, groups: [['n1'], ['n2']], forMs: 10 });
  store.inject({ kind: 'link', atMs, from: 'n1', to: 'n2', lossProbability: 0.7, forMs: 600 });
  await expectKept(
    store,
    store.nodes,
    1,
    new Map(keys.map((key) => [key, ['direct', 'hinted']])),
    'n1 had to hand "direct" to n2, and stood in for n2 when "hinted" was written. Then many messages were lost. A confirmation of the copy does not cover the hint, and one of the hint does not cover the copy. Send each until n2 has confirmed it.',
  );
}

/** n2 waits for the confirmation of a handover when n4 delivers a hint to it. */
export async function deliverAHintDuringAHandover(
  subject: Subject<ConsistentHashing>,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, copies: 1 });
  const key = keyWithWalk(['n2', 'n1', 'n4', 'n3'], ['n2', 'n1', 'n3', 'n4']);
  await stored(store, 'n2', key, 'direct');
  store.partition(['n1', 'n2', 'n3'], ['n4']);
  await stored(store, 'n4', key, 'hinted', { sloppy: true });
  await meetTheLeaver(store);
  await expectBothAtN1(store, key, ['n1', 'n3', 'n4'], 'n4 could deliver its hint to n2');
}

/** n2 waits for the confirmation of a handover when n4 asks it to stand in for n3, which has left. */
export async function standInDuringAHandover(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, copies: 1 });
  const key = keyWithWalk(['n3', 'n2', 'n1', 'n4']);
  await stored(store, 'n3', key, 'direct');
  store.partition(['n1', 'n2', 'n3'], ['n4']);
  store.request('n3', { kind: 'leave' });
  await store.runFor(2 * SENT_MS);
  await meetTheLeaver(store);
  await stored(store, 'n4', key, 'hinted', { sloppy: true });
  await expectBothAtN1(
    store,
    key,
    ['n1', 'n4'],
    'n4 could ask n2 to stand in for n3, which had left',
  );
}

/** n2 leaves, and n1 confirms late. Until then only n4, which hears of no leave, gets the messages of n2. */
async function meetTheLeaver(store: Store): Promise<void> {
  store.request('n2', { kind: 'leave' });
  await delayConfirmations(store, 'n1', 'n2');
  store.cutOneWay('n2', 'n1');
  await healWithoutNews(store, 'n4');
  for (const from of ['n2', 'n4']) {
    for (const to of ['n1', 'n3']) store.cutOneWay(from, to);
  }
}

async function expectBothAtN1(
  store: Store,
  key: string,
  members: readonly NodeId[],
  told: string,
): Promise<void> {
  await store.runFor(LATE_MS);
  store.heal();
  const values = new Map([[key, ['direct', 'hinted']]]);
  await expectKeptOrExplain(store, members, 1, values, (seen) => ({
    ...seen,
    advice: `n2 left, and had to hand "direct" to n1, whose answers came late. Meanwhile ${told}. ${adviceOnTheHint(store)}`,
  }));
}

/** The last look at n2 shows whether the hint is stuck there. */
function adviceOnTheHint(store: Store): string {
  const response = store.operations.findLast(({ node }) => node === 'n2')?.response;
  return response?.kind === 'kept' && response.hints['n3'] !== undefined
    ? 'n2 still holds the hint for n3. A hint may arrive after its keeper has left, so look for such hints by a timer, and not only in onMembers.'
    : 'When you add a hint to a copy that you are handing over, earlier confirmations count no more: send the key again.';
}

async function delayConfirmations(store: Store, from: NodeId, to: NodeId): Promise<void> {
  store.inject({ kind: 'link', atMs: store.nowMs, from, to, delayMs: LATE_MS, forMs: SENT_MS });
  await store.runFor(SENT_MS);
}
