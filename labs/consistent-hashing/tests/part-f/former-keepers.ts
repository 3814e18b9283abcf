// A node that is no keeper any more does not count towards a strict quorum.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { answered, found, get, keepersOf, namesUpTo, oneRing } from '../store.ts';
import { put, type Store, stored, storeOf } from '../store.ts';
import { keyWhoseWalk } from '../walks.ts';

const KEYS = Array.from({ length: 100 }, (_, index) => `k${index + 1}`);
/** Long enough for a keeper to get a question and send its answer. */
const ASKED_MS = 30;
/** Long enough for gossip to overtake an answer. */
const LATE_MS = 500;

export async function countNoFormerKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  await askWhileAKeeperIsDisplaced(subject);
  await askWhileAKeeperLeaves(subject);
  await hearADisplacedKeeperLate(subject);
  await readAtAFormerKeeper(subject);
}

/** n1 answers itself, and then n3 takes its place. */
async function askWhileAKeeperIsDisplaced(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 2, copies: 2 });
  await expectToWaitForN2(store, 'n3 joined, and took the place of the keeper n1', () =>
    store.request('n3', { kind: 'join', copies: 2 }),
  );
}

/** The answers of n3 reach n1 after the news that n3 has left. */
async function askWhileAKeeperLeaves(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 2 });
  const { nowMs: atMs } = store;
  store.inject({ kind: 'link', atMs, from: 'n3', to: 'n1', delayMs: LATE_MS, forMs: ASKED_MS });
  await expectToWaitForN2(store, 'the keeper n3 left, and n1 took its place', () =>
    store.request('n3', { kind: 'leave' }),
  );
}

/** The answers of n3 reach n1 after n4 has taken the place of n3, which stays a member. */
async function hearADisplacedKeeperLate(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, members: 3, copies: 2 });
  const { key } = keyWhoseWalk(store.nodes, (walk) => String(walk.slice(2)) === 'n3,n1');
  const { nowMs: atMs } = store;
  store.inject({ kind: 'link', atMs, from: 'n3', to: 'n1', delayMs: LATE_MS, forMs: ASKED_MS });
  await expectToWaitForN2(
    store,
    'n4 joined and took the place of the keeper n3, whose answer came after that',
    () => store.request('n4', { kind: 'join', copies: 2 }),
    key,
  );
}

function keyWithoutN1(store: Store): string {
  return store.need(
    KEYS.find((one) => !keepersOf(store.nodes, 2, one).includes('n1')),
    'n2 and n3 keep none of a hundred keys together',
  );
}

/** n2 is one of two keepers before and after the change. So a quorum of two needs n2, whichever ring it goes by. */
async function expectToWaitForN2(
  store: Store,
  told: string,
  change: () => void,
  key = keyWithoutN1(store),
): Promise<void> {
  store.partition(
    store.nodes.filter((node) => node !== 'n2'),
    ['n2'],
  );
  const requests = [get(store, 'n1', key, 2), put(store, 'n1', key, 'one', { w: 2 })];
  await store.runFor(ASKED_MS);
  change();
  await store.runFor(2 * LATE_MS);
  for (const request of requests) {
    const kind = request.response?.kind;
    store.expect(
      kind !== 'stored' && kind !== 'found',
      `n1 was asked to ${deed(request)}. Then ${told}. The only other keeper, n2, was cut off all the time, and n1 said ${kind} without it`,
      request,
      'First make F3 and F4 pass. A former keeper and the member that took its place are not two keepers. When you count answers, count only those of the members that keep the key now.',
    );
  }
  store.heal();
  await answered(store, ...requests);
}

/** n2 cannot hand its key to n3, so it still has a value that n3 has replaced. */
async function readAtAFormerKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 2, copies: 1 });
  const key = store.need(
    KEYS.find((one) => ownerAmong(2, one) === 'n2' && ownerAmong(3, one) === 'n3'),
    'n3 takes none of a hundred keys from n2',
  );
  await stored(store, 'n2', key, 'one');
  const { context } = await found(store, 'n2', key);
  store.cutOneWay('n2', 'n3');
  await answered(store, store.request('n3', { kind: 'join', copies: 1 }));
  await oneRing(store);
  await stored(store, 'n3', key, 'two', { context });
  const read = get(store, 'n2', key);
  await store.runFor(ASKED_MS);
  store.heal();
  await answered(store, read);
  const values = read.response?.kind === 'found' ? read.response.values : [];
  store.expect(
    values.includes('two'),
    `n3 joined, and all members knew that it keeps ${key} instead of n2. n3 stored "two" under ${key}. After that n2 read ${key} (r = 1), and found ${JSON.stringify(values)}`,
    read,
    'A copy that waits for its handover gets no new writes: your own copy counts only while the ring names you as a keeper. And the new keeper has to reconcile a handover with the versions that it has.',
  );
}

function ownerAmong(members: number, key: string): NodeId | undefined {
  return keepersOf(namesUpTo(members), 1, key)[0];
}
