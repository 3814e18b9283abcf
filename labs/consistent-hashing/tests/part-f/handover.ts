import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { expectVersionsKept } from '../causes/wrong-versions.ts';
import { COPIES, FIVE, others } from '../five.ts';
import {
  answered,
  expectKept,
  firstKeyOf,
  found,
  joinAll,
  kept,
  keepersOf,
  oneRing,
  put,
  stored,
  storeOf,
} from '../store.ts';

// Part F: copies follow the ring when members join and leave.

/** After a keeper has left or joined, all members of the new preference list get a copy. */
export const copiesFollowTheRing = labTest<ConsistentHashing>({
  id: 'F7',
  title:
    'after joins and leaves, each current value has N copies again, and replaced values have none',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'If a former keeper still has a key, or a leave has no answer: send the key to all present keepers by a timer, let each confirm it even if it has it already, and delete it when all have. Repair and compare only with keepers. ' +
    'If a keeper lacks a key: a handover goes to all keepers, not only to the owner. ' +
    'If it has wrong values: send every version with its past, and give no write the name of an earlier one.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 5, members: 4, copies: COPIES });
    const keys = Array.from({ length: 12 }, (_, index) => `k${index + 1}`);
    for (const key of keys) await stored(store, 'n1', key, `v-${key}`, { w: COPIES });
    const values = new Map(keys.map((key) => [key, [`v-${key}`]]));
    await answered(store, store.request('n5', { kind: 'join', copies: COPIES }));
    await expectVersionsKept(store, FIVE, COPIES, values);
    // n1 writes each key again, though it no longer keeps all of them. Every other write replaces the value that was read.
    for (const [index, key] of keys.entries()) {
      const hasRead = index % 2 === 0;
      const { context } = await found(store, 'n1', key, COPIES);
      await stored(store, 'n1', key, `again-${key}`, {
        w: COPIES,
        context: hasRead ? context : [],
      });
      values.set(key, hasRead ? [`again-${key}`] : [`again-${key}`, `v-${key}`]);
    }
    await expectVersionsKept(store, FIVE, COPIES, values);
    await answered(store, store.request('n2', { kind: 'leave' }));
    await expectVersionsKept(store, others('n2'), COPIES, values);
    // The keys return to the members that had them before.
    await answered(store, store.request('n5', { kind: 'leave' }));
    await expectVersionsKept(store, others('n2', 'n5'), COPIES, values);
    await answered(store, store.request('n2', { kind: 'join', copies: COPIES }));
    await expectVersionsKept(store, others('n5'), COPIES, values);
    await writeDuringAHandover(subject);
    await leaveWhileAKeeperIsAway(subject);
    await handOverBesideAValue(subject);
    await handOverTwoValues(subject);
  },
});

/**
 * n1 hands its keys to n2, which has just joined. n3 does not know n2 yet, and writes to n1 again before n1 receives
 * the confirmation of n2.
 */
async function writeDuringAHandover(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 1, copies: 1 });
  await joinAll(store, ['n1', 'n3'], 1);
  const keys = Array.from({ length: 60 }, (_, index) => `k${index + 1}`).filter(
    (key) =>
      keepersOf(['n1', 'n3'], 1, key)[0] === 'n1' && keepersOf(store.nodes, 1, key)[0] === 'n2',
  );
  for (const key of keys) await stored(store, 'n1', key, `first-${key}`);
  await expectVersionsKept(
    store,
    ['n1', 'n3'],
    1,
    new Map(keys.map((key) => [key, [`first-${key}`]])),
  );
  const { nowMs: atMs } = store;
  store.inject({ kind: 'rule', atMs, to: 'n3', message: 'gossip', verdict: 'drop', forMs: 1000 });
  store.request('n2', { kind: 'join', copies: 1 });
  // Stop as soon as n1 knows of n2: that is when n1 begins the handover.
  for (let tries = 0; tries < 500; tries++) {
    if ((await kept(store, 'n1', '')).members.includes('n2')) break;
    await store.runFor(1);
  }
  store.inject({ kind: 'link', atMs: store.nowMs, from: 'n2', to: 'n1', delayMs: 400, forMs: 300 });
  // After 10 ms n2 has the first values. From then on all messages from n1 to n2 are lost, so n2 does not get the second values.
  await store.runFor(10);
  store.inject({
    kind: 'link',
    atMs: store.nowMs,
    from: 'n1',
    to: 'n2',
    lossProbability: 1,
    forMs: 1500,
  });
  for (const key of keys) await stored(store, 'n3', key, `second-${key}`);
  await store.runFor(1500);
  await expectVersionsKept(
    store,
    store.nodes,
    1,
    new Map(keys.map((key) => [key, [`first-${key}`, `second-${key}`]])),
  );
}

/** n3 leaves, and n2 is to keep a key in its place. While n2 is cut off, n3 must keep its own copy, however often n1 confirms. */
async function leaveWhileAKeeperIsAway(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, {
    nodes: 3,
    copies: 2,
    network: { duplicateProbability: 1 },
  });
  const key = ['k1', 'k2', 'k3', 'k4', 'k5', 'k6', 'k7', 'k8', 'k9'].find(
    (one) => !keepersOf(store.nodes, 2, one).includes('n2'),
  );
  const ofOthers = store.need(key, 'n1 and n3 keep none of nine keys together');
  await stored(store, 'n1', ofOthers, 'one', { w: 2 });
  store.partition(['n2'], ['n1', 'n3']);
  const leave = store.request('n3', { kind: 'leave' });
  await store.runFor(1000);
  store.expect(
    !leave.answered,
    `n3 was asked to leave and said ${leave.response?.kind}, while n2, which is to keep ${ofOthers} in its place, could not be reached: of two copies only that of n1 is left`,
    leave,
    'Delete a key when all of its keepers have confirmed it. The first confirmation is not enough, nor are two of one keeper: keep the names of those that have confirmed.',
  );
  store.heal();
  await answered(store, leave);
  await expectVersionsKept(store, ['n1', 'n2'], 2, new Map([[ofOthers, ['one']]]));
}

/** The new owner takes a write of a key before the handover of that key reaches it. */
async function handOverBesideAValue(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  await answered(store, store.request('n2', { kind: 'leave' }));
  await oneRing(store);
  await stored(store, 'n1', key, 'handed');
  await store.runFor(100);
  store.partition(['n1'], ['n2']);
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  const write = put(store, 'n2', key, 'direct');
  await store.runFor(100);
  store.heal();
  await answered(store, write);
  await expectVersionsKept(store, store.nodes, 1, new Map([[key, ['direct', 'handed']]]));
}

/** The handover is the only way for either value to reach n1. */
async function handOverTwoValues(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  const values = ['one', 'two'];
  for (const value of values) await stored(store, 'n2', key, value);
  // A member may go on sending a write for a while after its answer.
  await store.runFor(1000);
  // A comparison that is under way would fetch both values.
  store.cutOneWay('n1', 'n2');
  const leave = store.request('n2', { kind: 'leave' });
  await store.runFor(20);
  store.heal();
  await answered(store, leave);
  await expectKept(
    store,
    ['n1'],
    1,
    new Map([[key, values]]),
    'n2 had two values side by side when it left. A handover sends every version of a key, and the new keeper keeps all of them.',
  );
}
