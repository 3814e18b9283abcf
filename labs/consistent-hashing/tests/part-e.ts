import { clusterProperty, labTest, linkFaults, oneWayCuts, partitions } from '@netsplit/harness';
import { requests, scene, type LabTest, type Subject } from '@netsplit/harness';
import fc from 'fast-check';
import type { ConsistentHashing, Request } from '../contract.ts';
import { FOUNDER } from '../given.ts';
import { keyWithWalk } from './backlog.ts';
import { expectArrived } from './causes/missing-value.ts';
import { expectHandedOver, expectLeft } from './causes/stuck-key.ts';
import { expectOwnersValues } from './causes/wrong-read.ts';
import { answeredAlone, storedAlone } from './own-answer.ts';
import { writeJustAfterAPoint } from './part-e/close-key.ts';
import { hearOldAnswersToPuts } from './part-e/late-put-answer.ts';
import { loseTheFirstAnswers } from './part-e/lost-answer.ts';
import { expectOutsiderRefuses } from './part-e/refusal.ts';
import { writeAfterTheLastPoint } from './part-e/ring-end.ts';
import { confirmSlowly } from './part-e/slow-confirmation.ts';
import {
  answered,
  EVENTUALLY_MS,
  expectFound,
  expectKept,
  expectRefused,
  firstKeyOf,
  foundBy,
  get,
  kept,
  keepersOf,
  listed,
  namesUpTo,
  oneRing,
  put,
  stored,
  storeOf,
  type Store,
} from './store.ts';
import { whyUnanswered } from './causes/unanswered.ts';
import { responsesFitTheContract } from './response-shape.ts';

// Part E: a store on the ring, with one copy of each key. A key is written once.

const KEYS = Array.from({ length: 16 }, (_, index) => `k${index + 1}`);
const VALUES = valuesOf(KEYS);
/** A key that is not in {@link KEYS}, and that n1 does not own when there are three members. */
const OF_ANOTHER =
  ['k17', 'k18', 'k19', 'k20', 'k21', 'k22'].find(
    (key) => !keepersOf(namesUpTo(3), 1, key).includes('n1'),
  ) ?? '';

const aMemberKeepsWhatItIsGiven = labTest<ConsistentHashing>({
  id: 'E1',
  title: 'a member that is alone stores and returns values',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide:
    'On join: this.setMember(true), and respond. On put: keep the value, respond with stored. On get: found, with the values. ' +
    'On look: kept, with what this node itself has.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 1, copies: 1 });
    await storedAlone(store, put(store, 'n1', 'k1', 'v1'));
    const { values } = foundBy(store, await answeredAlone(store, get(store, 'n1', 'k1')));
    store.expect(
      String(values) === 'v1',
      `"v1" was written under k1, and a read found ${listed(values)}`,
    );
    const read = await answeredAlone(
      store,
      get(store, 'n1', 'k2'),
      'The read of k1 was answered, and nobody wrote k2. A keeper that has no value answers all the same: count that answer, and respond with found and an empty list.',
    );
    const none = foundBy(store, read);
    store.expect(
      none.values.length === 0,
      `nobody wrote k2, and a read found ${listed(none.values)}`,
    );
  },
});

const anyoneMayBeAsked = labTest<ConsistentHashing>({
  id: 'E2',
  title: 'any member may be asked, and the owner keeps the key',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide:
    'The member that is asked finds the owner on the ring of membersNow() and sends it a message; the owner answers; only then is the ' +
    'request answered. It is the ring of part A, with STORE_POINTS points for each member. Every node answers a look by itself, also one that is no member.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 4, members: 3, copies: 1 });
    for (const key of KEYS) await stored(store, 'n1', key, `v-${key}`);
    await expectArrived(
      store,
      namesUpTo(3),
      1,
      VALUES,
      'Send the key and the value of a put to the owner, and say stored only when the owner has confirmed them. If they went to another member: the ring is that of membersNow(), with STORE_POINTS points for each member and 53 bits.',
    );
    await expectOwnersValues(store, namesUpTo(3), VALUES);
    await expectOutsiderRefuses(store, get(store, 'n4', 'k1'), 'is no member');
    await expectOutsiderRefuses(store, put(store, 'n4', 'k1', 'v-k1'), 'is no member');
    // The owner is cut off. No other member may confirm the write for it.
    const [owner = ''] = keepersOf(namesUpTo(3), 1, OF_ANOTHER);
    store.partition(
      [owner],
      ['n1', 'n2', 'n3', 'n4'].filter((node) => node !== owner),
    );
    const early = put(store, 'n1', OF_ANOTHER, `v-${OF_ANOTHER}`);
    await store.runFor(1000);
    store.expect(
      !early.answered,
      `${OF_ANOTHER} belongs to ${owner}, which is cut off, and n1 said ${early.response?.kind}: stored means that the owner has it`,
      early,
      'Keep the request, and answer it only when the owner has confirmed the write. Sending the value is not enough, nor is a copy of your own. While the owner is silent, ask again: set no time limit.',
    );
    store.heal();
    await answered(store, early);
    await writeAfterTheLastPoint(subject);
    await writeJustAfterAPoint(subject);
    await loseTheFirstAnswers(subject);
  },
});

const whoJoinsIsGivenItsKeys = labTest<ConsistentHashing>({
  id: 'E3',
  title: 'a member that joins gets its keys, and the old owners delete them',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'In onMembers, and now and then by a timer: for each key that you keep, ask the ring for its owner. If you store the ring, build it anew in onMembers. If the owner is another ' +
    'member, send it there, and delete it when that member has confirmed it. A key may be any text, also `constructor`, ' +
    'which every plain object seems to have: use a Map, or Object.hasOwn.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 4, members: 2, copies: 1 });
    for (const key of KEYS) await stored(store, 'n2', key, `v-${key}`);
    for (const [index, newcomer] of (['n3', 'n4'] as const).entries()) {
      await answered(store, store.request(newcomer, { kind: 'join', copies: 1 }));
      await expectHandedOver(store, namesUpTo(3 + index), VALUES);
    }
    await oneRing(store);
    await expectOwnersValues(store, ['n1'], VALUES);
    await keepKeysThatObjectsInherit(subject);
  },
});

/** Each key is the name of something that every plain object inherits. */
async function keepKeysThatObjectsInherit(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
  const values = valuesOf(['constructor', 'toString', 'valueOf']);
  for (const key of values.keys()) await stored(store, 'n1', key, `v-${key}`);
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  // Time for the handover, and for a store of part G to compare its keys with the other member's.
  await store.runFor(1000);
  await expectKept(store, store.nodes, 1, values);
  await expectFound(store, store.nodes, values);
}

const whoLeavesGivesItsKeysAway = labTest<ConsistentHashing>({
  id: 'E4',
  title: 'a member that leaves hands its keys over first, and is done when it has none',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'To leave is to be no member any more: this.setMember(false). Then nothing that you keep is yours, and the handover that you ' +
    'have does the rest. Respond with done when nothing is left. The founder answers refused.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 3, copies: 1 });
    for (const key of KEYS) await stored(store, 'n1', key, `v-${key}`);
    await expectLeft(store, store.request('n3', { kind: 'leave' }));
    const doneIn = store.responses().at(-1)?.event ?? Infinity;
    for (const key of KEYS) {
      const { values } = await kept(store, 'n3', key);
      // A message that arrives between the answer and the look may hand the key back.
      const later = store.delivered(({ node, event }) => node === 'n3' && event > doneIn);
      store.expect(
        values.length === 0 || later.length > 0,
        `n3 said that it is done with leaving, and still keeps ${key}`,
      );
    }
    // Until a member hears of the leave, it may hand its new keys back.
    await oneRing(store);
    await expectHandedOver(
      store,
      namesUpTo(2),
      VALUES,
      'Follow the key from n3 on. A member that has not heard of the leave may hand it back. So a node that has left keeps each key that it confirms, and goes on handing over by a timer, also after done. Members take keys from any node.',
    );
    await expectOwnersValues(store, ['n2'], VALUES);
    await expectRefused(store, store.request(FOUNDER, { kind: 'leave' }), 'is the founder');
    await expectOutsiderRefuses(store, get(store, 'n3', 'k1'), 'has left');
    await expectOutsiderRefuses(store, put(store, 'n3', 'k1', 'v-k1'), 'has left');
    await expectOutsiderRefuses(store, store.request('n3', { kind: 'leave' }), 'has left');
    await writeToAMemberThatLeft(subject);
    await leaveWhileAnOwnerIsAway(subject);
  },
});

/** n1 confirms some keys of n3, and n2 cannot confirm the others. */
async function leaveWhileAnOwnerIsAway(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  const keys = [keyWithWalk(['n3', 'n1', 'n2']), keyWithWalk(['n3', 'n2', 'n1'])] as const;
  for (const key of keys) await stored(store, 'n3', key, `v-${key}`);
  store.partition(['n1', 'n3'], ['n2']);
  const leave = store.request('n3', { kind: 'leave' });
  await store.runFor(1000);
  store.expect(
    leave.response?.kind !== 'done',
    `n3 said that it is done with leaving, although it could not reach n2, the new owner of ${keys[1]}`,
    leave,
    'A member that is done is switched off. Answer a leave only when the new owner of each key has confirmed it.',
  );
}

/** n2 has not heard that n3 left, and sends it a write. If n3 confirms the write, it has to hand it on. */
async function writeToAMemberThatLeft(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  const key = firstKeyOf('n3', store.nodes);
  const { nowMs: atMs } = store;
  store.inject({ kind: 'rule', atMs, to: 'n2', message: 'gossip', verdict: 'drop', forMs: 1000 });
  const leave = store.request('n3', { kind: 'leave' });
  await store.runUntil(() => leave.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'n3 is asked to leave, and answers',
    cause: () => ({
      sentence: 'Nothing was written in this run, so n3 has nothing to hand over',
      at: leave,
      advice:
        'A member without keys gets no confirmation. Check whether the leave is done when it begins, too, and not only when a confirmation comes.',
    }),
  });
  await stored(store, 'n2', key, `v-${key}`);
  await expectHandedOver(
    store,
    namesUpTo(2),
    new Map([[key, [`v-${key}`]]]),
    'A member that left may still be sent writes, by others that have not heard of its leaving. Go on handing over what you keep, also after done.',
  );
}

const keptUntilConfirmed = labTest<ConsistentHashing>({
  id: 'E5',
  title: 'a member deletes a key only when the new owner has confirmed it',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'If no node shows the key: delete it only when the new owner confirms this very key, not when you send it or when another key is confirmed. The receiver keeps each key that it confirms, whatever its own ring says. ' +
    'If the old owner still has the key: a message may be lost, so send it again by a timer, with no limit on the tries.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 3, members: 2, copies: 1 });
    for (const key of KEYS) await stored(store, 'n1', key, `v-${key}`);
    await answered(store, store.request('n3', { kind: 'join', copies: 1 }));
    // Gossip gets through at first. Then the links to the new member lose most messages.
    store.inject({
      kind: 'link',
      atMs: store.nowMs + 1,
      from: 'n1',
      to: 'n3',
      lossProbability: 0.8,
      forMs: 1500,
    });
    store.inject({
      kind: 'link',
      atMs: store.nowMs + 1,
      from: 'n2',
      to: 'n3',
      lossProbability: 0.8,
      forMs: 1500,
    });
    for (let times = 0; times < 5; times++) {
      await store.runFor(300);
      await expectSomewhere(
        store,
        (key) =>
          `was to go to ${keepersOf(store.nodes, 1, key)[0]}, over links that lose most messages`,
      );
    }
    await expectKept(store, namesUpTo(3), 1, VALUES);
  },
});

/** Fails the test if there is a key that no node keeps at this moment. */
async function expectSomewhere(store: Store, why: (key: string) => string): Promise<void> {
  for (const key of KEYS) {
    const everywhere = [];
    for (const node of store.nodes) everywhere.push(...(await kept(store, node, key)).values);
    store.expect(
      everywhere.includes(`v-${key}`),
      `${key} ${why(key)}, and no node shows it in a look any more`,
    );
  }
}

const joinOrLeave = fc.constantFrom<Request>({ kind: 'join', copies: 1 }, { kind: 'leave' });
const write = fc.integer({ min: 1, max: 500 }).map((key): Request => ({
  kind: 'put',
  key: `k${key}`,
  value: `v-k${key}`,
  context: [],
  w: 1,
  sloppy: false,
}));

const noAcknowledgedWriteIsLost = clusterProperty<ConsistentHashing>({
  id: 'E6',
  title: 'members come and go on a bad network, and no acknowledged write is lost',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'First make E7 to E15 pass: each plays one of these cases alone, and names its cause. If a request has no answer: a join or a leave ends no waiting put or get, and each retry asks the present owner. If a value is missing: each node keeps the keys that it confirms, ' +
    'also if it has left or its ring names another owner. If a key stays at a wrong node: send it to the owner by a timer, also after a leave.',
  violates: 'no acknowledged write is lost when members join and leave',
  invariants: [responsesFitTheContract],
  scene: scene({
    nodes: { node: [2, 5] },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.2], delayMs: [1, 15] },
    workload: requests<ConsistentHashing>({
      to: 'node',
      request: fc.oneof({ arbitrary: write, weight: 3 }, { arbitrary: joinOrLeave, weight: 1 }),
    }),
    operations: [1, 20],
    withinMs: 800,
    faults: [
      partitions({ forMs: [50, 500] }),
      oneWayCuts({ forMs: [50, 500] }),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [10, 150], forMs: [50, 400] }),
    ],
  }),
  prepare: async (store) => {
    await answered(store, store.request(FOUNDER, { kind: 'join', copies: 1 }));
  },
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every request is answered',
    cause: (store) => whyUnanswered(store, store.operations),
  },
  check: async (store) => {
    const members = await oneRing(store);
    const values = valuesOf(acknowledgedKeys(store));
    await expectKept(store, members, 1, values);
    await expectFound(store, members, values);
  },
  needs: [
    {
      mark: 'a member joined or left after a write had been acknowledged',
      when: ({ operations }) =>
        operations.some(
          ({ request, response, invokedAtMs }) =>
            (request.kind === 'join' || request.kind === 'leave') &&
            response?.kind === 'done' &&
            operations.some(
              (other) =>
                other.response?.kind === 'stored' && (other.answeredAtMs ?? Infinity) < invokedAtMs,
            ),
        ),
    },
    {
      mark: 'a partition cut members off from each other',
      when: ({ acts }) => acts.some((act) => act.kind === 'dropped' && act.why === 'cut'),
    },
  ],
});

/** Longer than a member waits before it sends a misplaced key again. */
const WITHOUT_NEWS_MS = 1500;

const onlyThisHandoversAnswerCounts = labTest<ConsistentHashing>({
  id: 'E7',
  title: 'a confirmation of an earlier handover does not make a member delete a key',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'When you confirm a key, its sender deletes it. So keep the key, even if your ring names another owner. And an answer to your own earlier handover of that key counts no ' +
    'more, even if you had the key all the time: send it again under a new number, and wait for the answer to that number. If a node still has the key, mend its look: that also shows a key that is being handed over.',
  run: async (subject) => {
    await handEachOtherTheSameKeys(subject);
    await confirmSlowly(subject);
    await hearOldConfirmations(subject);
    await hearOldAnswersToPuts(subject, KEYS);
  },
});

async function handEachOtherTheSameKeys(subject: Subject<ConsistentHashing>): Promise<void> {
  // Messages overtake each other, and are slow enough for two handovers of one key to cross.
  const network = { delayMs: { kind: 'uniform', minMs: 5, maxMs: 60 } } as const;
  // Members that hand keys on without a pause send many messages while their views differ.
  const store = await storeOf(subject, { nodes: 2, copies: 1, network, maxEvents: 250_000 });
  for (const key of KEYS) await stored(store, 'n1', key, `v-${key}`);
  for (let times = 0; times < 4; times++) {
    // n2 leaves, and n1 does not hear of it: so n1 hands each key back to n2.
    store.inject({
      kind: 'rule',
      atMs: store.nowMs,
      from: 'n2',
      message: 'gossip',
      verdict: 'drop',
      forMs: WITHOUT_NEWS_MS,
    });
    const leave = store.request('n2', { kind: 'leave' });
    await store.runFor(WITHOUT_NEWS_MS);
    await expectSomewhere(
      store,
      () => 'went to and fro between n2, which left, and n1, which had not heard of that',
    );
    await answered(store, leave);
    await expectKept(store, ['n1'], 1, VALUES);
    await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
    await expectKept(store, namesUpTo(2), 1, VALUES);
  }
}

/** n2 receives its keys, hands them back, and is sent them again, while copies of its first confirmations still arrive. */
async function hearOldConfirmations(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  for (const key of KEYS) await stored(store, 'n1', key, `v-${key}`);
  for (let times = 0; times < 3; times++) {
    await answered(store, store.request('n2', { kind: 'leave' }));
    store.inject({
      kind: 'link',
      atMs: store.nowMs,
      from: 'n2',
      to: 'n1',
      duplicateProbability: 1,
      delayMs: { kind: 'uniform', minMs: 5, maxMs: 2500 },
      forMs: 800,
    });
    await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
    await store.runFor(700);
    await answered(store, store.request('n2', { kind: 'leave' }));
    // n2 joins again. All messages from n1 to n2 are lost, so n2 has none of the keys.
    store.inject({
      kind: 'link',
      atMs: store.nowMs,
      from: 'n1',
      to: 'n2',
      lossProbability: 1,
      forMs: 2 * WITHOUT_NEWS_MS,
    });
    await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
    await store.runFor(2 * WITHOUT_NEWS_MS);
    await expectSomewhere(
      store,
      () =>
        'was to go to n2 for the second time, but nothing reached n2, and n1 mistook a late copy of the first confirmation from n2 for the new answer',
    );
    await expectKept(store, namesUpTo(2), 1, VALUES);
  }
}

/** Keys of writes that were acknowledged. */
function acknowledgedKeys({ operations }: Store): readonly string[] {
  const keys = operations.flatMap(({ request, response }) =>
    request.kind === 'put' && response?.kind === 'stored' ? [request.key] : [],
  );
  return [...new Set(keys)];
}

/** Key → the value that this part writes under it. */
function valuesOf(keys: readonly string[]): ReadonlyMap<string, readonly string[]> {
  return new Map(keys.map((key) => [key, [`v-${key}`]]));
}

export const partE: readonly LabTest[] = [
  aMemberKeepsWhatItIsGiven,
  anyoneMayBeAsked,
  whoJoinsIsGivenItsKeys,
  whoLeavesGivesItsKeysAway,
  keptUntilConfirmed,
  noAcknowledgedWriteIsLost,
  onlyThisHandoversAnswerCounts,
];
