import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { handOffUnderLoss } from '../alternate-loss.ts';
import { LONG_CUT_MS, manyKeysOf, oneUnderEach } from '../backlog.ts';
import { allIn, answered, EVENTUALLY_MS, eventually, expectKept, kept, put } from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';
import { compareAtAnyAge } from '../old-cluster.ts';
import { compareWhileBusy } from './busy-keepers.ts';
import { repairAnyKey } from './compared-keys.ts';
import { compareAfterLong } from './long-absence.ts';
import { expectGapRepaired } from '../overtaken-writes.ts';
import { keyWhoseWalk } from '../walks.ts';

/** Long enough for a comparison to begin. */
const LATE_MS = 1500;
/** More keys than a usual batch has. */
const BEYOND_A_BATCH = 130;

export const manyKeysCatchUp = labTest<ConsistentHashing>({
  id: 'G9',
  title: 'a keeper that missed many keys gets them all, from hints and by comparing',
  reading: {
    work: 'decandia-2007',
    section: '4.7 Handling permanent failures: Replica synchronization',
  },
  guide:
    'Keep every hint, however many there are. If you compare only some keys at a time, take others the next time. Never stop comparing: a cut may end long after the last write.',
  run: async (subject) => {
    // With one copy, n1 stands in for n2. With two, n1 is a keeper, and only comparing repairs n2.
    await missManyKeys(subject, 1);
    await missManyKeys(subject, 2);
    await compareAtAnyAge(subject);
    await compareAfterLong(subject);
    await handOffUnderLoss(subject);
    await compareWithLateAnswers(subject);
    await expectGapRepaired(subject);
    await compareWhileHintsWait(subject);
    await compareWhileHandoversWait(subject);
    for (const missed of [1, 2]) await missOneOfManyWrites(subject, missed);
    await repairAnyKey(subject);
    await compareWhileBusy(subject);
    await missMoreKeysThanABatch(subject);
  },
});

async function missManyKeys(subject: Subject<ConsistentHashing>, copies: number): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies });
  const keys = manyKeysOf('n2', store.nodes, copies === 1 ? 130 : 40);
  store.partition(['n1'], ['n2']);
  await answered(
    store,
    ...keys.map((key) => put(store, 'n1', key, 'one', { sloppy: copies === 1 })),
  );
  await store.runFor(copies === 1 ? 300 : LONG_CUT_MS);
  if (copies === 1) await expectAllHeld(store, keys);
  store.heal();
  await store.runFor(600);
  await expectKept(store, store.nodes, copies, oneUnderEach(keys));
}

/**
 * Right code may compare few keys at a time, and draw them at random. So the test waits as long as keys keep arriving,
 * and does not wait for the last ones.
 */
async function missMoreKeysThanABatch(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  const keys = manyKeysOf('n2', store.nodes, BEYOND_A_BATCH + 20);
  store.partition(['n1'], ['n2']);
  await answered(store, ...keys.map((key) => put(store, 'n1', key, 'one')));
  // A member may go on sending a write for a while after its answer.
  await store.runFor(500);
  store.heal();
  const arrived = new Set<string>();
  let quietUntilMs = store.nowMs + EVENTUALLY_MS;
  while (arrived.size < BEYOND_A_BATCH) {
    store.expect(
      store.nowMs < quietUntilMs,
      `the keeper n2 missed the writes of ${keys.length} keys, and reaches the keeper n1 again. It has got ${arrived.size} of them, and no further one in the last ${EVENTUALLY_MS / 1000} seconds`,
      undefined,
      'If you compare or send only some keys at a time, take others the next time. Otherwise the keys after the first batch are never repaired.',
    );
    await store.runFor(1000);
    for (const key of keys.filter((one) => !arrived.has(one))) {
      if (!(await kept(store, 'n2', key)).values.includes('one')) continue;
      arrived.add(key);
      quietUntilMs = store.nowMs + EVENTUALLY_MS;
    }
  }
}

/** A member may rest once its peer has confirmed everything. Here that confirmation is older than the last write. */
async function compareWithLateAnswers(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  const [first = '', second = ''] = manyKeysOf('n1', store.nodes, 2);
  store.inject({ kind: 'link', atMs: store.nowMs, from: 'n2', to: 'n1', delayMs: LATE_MS });
  await stored(store, 'n1', first, 'one');
  await store.runFor(LATE_MS - 100);
  store.cutOneWay('n1', 'n2');
  await stored(store, 'n1', second, 'one');
  await store.runFor(2 * LATE_MS);
  store.heal();
  await expectKept(
    store,
    store.nodes,
    2,
    oneUnderEach([first, second]),
    `n2 missed the write of ${second}, while its earlier messages to n1 were under way. An answer to a comparison says nothing about later writes, so compare again.`,
  );
}

function keyNotKeptBy(store: Store, member: string): string {
  return keyWhoseWalk(store.nodes, (walk) => walk.at(-1) === member).key;
}

/** n3 stays away, and both other members hold a hint for it. Then n2 misses a write. */
async function compareWhileHintsWait(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 2 });
  store.partition(['n1', 'n2'], ['n3']);
  for (const holder of ['n1', 'n2'])
    await stored(store, holder, keyNotKeptBy(store, holder), 'one', { w: 2, sloppy: true });
  await expectRepairWithoutN3(store, 'n3 is away, and n1 and n2 stood in for it', 'hint');
}

/** No message reaches the new member n3, and both other members have a key to hand over to it. Then n2 misses a write. */
async function compareWhileHandoversWait(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 2, copies: 2 });
  for (const holder of ['n1', 'n2']) {
    await stored(store, holder, keyNotKeptBy(store, holder), 'one', { w: 2 });
    store.cutOneWay(holder, 'n3');
  }
  store.request('n3', { kind: 'join', copies: 2 });
  await store.runFor(500);
  const story = 'n3 joined and is away, and n1 and n2 each have a key to hand over to it';
  await expectRepairWithoutN3(store, story, 'handover');
}

async function expectRepairWithoutN3(store: Store, story: string, waiting: string): Promise<void> {
  const key = keyNotKeptBy(store, 'n3');
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', key, 'one');
  await store.runFor(500);
  store.heal();
  store.partition(['n1', 'n2'], ['n3']);
  await eventually(
    store,
    async () =>
      (await kept(store, 'n2', key)).values.includes('one')
        ? undefined
        : `${story}. Then the keeper n2 missed the write of ${key}. It reaches the keeper n1 again, but still lacks the value`,
    `Go on comparing while a ${waiting} waits, and while another member does not answer: that member may stay away for long.`,
  );
}

/** n2 misses one write of a key, and gets all others. If n1 numbers its writes from 0 or 1, the name of a later one begins with the missed name. */
async function missOneOfManyWrites(
  subject: Subject<ConsistentHashing>,
  missed: number,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  const values = Array.from({ length: 12 }, (_, index) => `v${index + 1}`);
  for (const value of values.slice(0, missed - 1)) await stored(store, 'n1', 'k1', value, { w: 2 });
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', 'k1', `v${missed}`);
  await store.runFor(500);
  store.heal();
  // n2 cannot ask for the missed write before the later ones arrive.
  store.cutOneWay('n2', 'n1');
  await answered(store, ...values.slice(missed).map((value) => put(store, 'n1', 'k1', value)));
  await store.runFor(20);
  store.heal();
  await eventually(
    store,
    async () =>
      (await kept(store, 'n2', 'k1')).values.includes(`v${missed}`)
        ? undefined
        : `n1 took ${values.length} writes of k1 without a context, so all of them stand. n2 was cut off during the write of "v${missed}", and still lacks it`,
    'Compare the whole name of each version. In a joined text, or with startsWith, n1:10 passes for n1:1.',
  );
}

async function expectAllHeld(store: Store, keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    store.expect(
      allIn(await kept(store, 'n1', key)).includes('one'),
      `n1 stood in for n2 in ${keys.length} writes and has not reached n2 since, but has no hint of ${key}`,
      store.operations.at(-1),
      'A hint may be the only copy of a write. Keep one for each keeper and each key, however many there are.',
    );
  }
}
