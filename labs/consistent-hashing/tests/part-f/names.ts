import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { answeredAlone, storedAlone } from '../own-answer.ts';
import { answered, expectKept, found, foundBy, get, joinAll, listed, put } from '../store.ts';
import { kept, oneRing, stored, storeOf } from '../store.ts';
import { expectEqualValuesCovered } from './equal-values.ts';

const OVERWRITES = 25;
const WRITES_OF_EACH = 12;

export const aWriteReplacesWhatItSaw = labTest<ConsistentHashing>({
  id: 'F10',
  title: 'a write replaces all that its writer has seen, and no other write',
  reading: { work: 'decandia-2007', section: '4.4 Data Versioning' },
  guide:
    'Give each write a name that no other write ever gets. Keep its whole past, and let reconcile alone say what stands.',
  run: async (subject) => {
    await writeTheSameValue(subject, 'n1', 'n2');
    await writeTheSameValue(subject, 'n2', 'n1');
    await writeAfterComingBack(subject);
    await missManyWrites(subject);
    await writeOnThreeSides(subject);
    await expectEqualValuesCovered(subject);
    await replaceAWaitingWrite(subject);
    await writeAtMembersWithSimilarIds(subject);
  },
});

async function writeTheSameValue(
  subject: Subject<ConsistentHashing>,
  first: string,
  second: string,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  await stored(store, first, 'k1', 'one', { w: 2 });
  const { context } = await found(store, first, 'k1', 2);
  await stored(store, second, 'k1', 'one', { w: 2 });
  await stored(store, first, 'k1', 'two', { w: 2, context });
  await expectKept(
    store,
    store.nodes,
    2,
    new Map([['k1', ['one', 'two']]]),
    'The value one was written twice, and the writer of two had seen only the first write. So the second one and two both stand. Check that the three writes have three names: a name needs your id and a number, and not the value. Tell versions apart by their names alone, and replace only those that the context names.',
  );
}

async function writeAfterComingBack(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  await stored(store, 'n2', 'k1', 'one', { w: 2 });
  await answered(store, store.request('n2', { kind: 'leave' }));
  await joinAll(store, store.nodes, 2);
  await stored(store, 'n2', 'k1', 'two', { w: 2 });
  // n1 stays a keeper and hands nothing over. So until part G, only a read brings the first value back to n2.
  const { values } = await found(store, 'n1', 'k1', 2);
  store.expect(
    String(values) === 'one,two',
    `n2 wrote "one", left, joined again, and wrote "two" without a context. A read of both keepers found ${listed(values)}`,
    store.operations.at(-1),
    'Neither write replaces the other. If both got the same name, keep counting when you leave or join. If their names differ, find the event in which a keeper dropped a value.',
  );
}

async function missManyWrites(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  await stored(store, 'n1', 'k1', 'v0', { w: 2 });
  store.partition(['n1'], ['n2']);
  for (let number = 1; number <= OVERWRITES; number++) {
    const { context } = foundBy(store, await answeredAlone(store, get(store, 'n1', 'k1')));
    await storedAlone(store, put(store, 'n1', 'k1', `v${number}`, { context }));
  }
  await store.runFor(500);
  store.heal();
  const { values } = await found(store, 'n1', 'k1', 2);
  store.expect(
    values.length > 0 && values.every((value) => value === `v${OVERWRITES}`),
    `n2 has v0 and missed ${OVERWRITES} writes, of which each replaced the one before. So only v${OVERWRITES} stands, but a read of both keepers gave ${JSON.stringify(values)}`,
    store.operations.at(-1),
    'A context names the versions that were read and their whole pasts. Store all of it with the write, however long it is.',
  );
}

async function writeOnThreeSides(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  store.partition(['n1'], ['n2'], ['n3']);
  const writers = new Map<string, string>();
  for (const node of store.nodes) {
    for (let number = 1; number <= WRITES_OF_EACH; number++) {
      const value = `v${writers.size + 1}`;
      writers.set(value, node);
      await storedAlone(store, put(store, node, 'k1', value));
    }
  }
  await store.runFor(500);
  for (const [value, node] of writers) {
    const own = await kept(store, node, 'k1');
    store.expect(
      own.values.includes(value),
      `${node} is cut off, and took ${WRITES_OF_EACH} writes of k1 without a context (w = 1). Its own copy lacks "${value}"`,
      store.operations.at(-1),
      'Reconcile each write with the copy that you have, also a write that you coordinate yourself. Any number of values may stand side by side: drop none of them.',
    );
  }
  store.heal();
  const { values } = await found(store, 'n1', 'k1', 3);
  const [lost, writer] = [...writers].find(([value]) => !values.includes(value)) ?? [];
  store.expect(
    lost === undefined,
    `Each of three keepers took ${WRITES_OF_EACH} writes of k1 without a context (w = 1). A read of all three found ${values.length} values, and not "${lost}" of ${writer}`,
    store.operations.at(-1),
    'A read waits for r answers, and reconciles all of them. Any number of values may stand side by side: drop none of them.',
  );
}

/** A client reads and replaces a value whose put still waits. That put then outlasts retries and a join. */
async function replaceAWaitingWrite(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 2, copies: 2 });
  const key = keyWithWalk(['n1', 'n2', 'n3']);
  store.partition(['n1', 'n3'], ['n2']);
  const waiting = put(store, 'n1', key, 'one', { w: 2 });
  await store.runFor(100);
  const read = get(store, 'n1', key);
  await store.runFor(100);
  // A read need not find a write that waits for its quorum.
  if (read.response?.kind !== 'found' || !read.response.values.includes('one')) return;
  const replacing = put(store, 'n1', key, 'two', { context: read.response.context });
  store.request('n3', { kind: 'join', copies: 2 });
  await store.runFor(300);
  store.heal();
  await answered(store, waiting, replacing);
  const { values } = await found(store, 'n1', key, 2);
  store.expect(
    !values.includes('one'),
    `While the put of "one" waited for n2, a client read "one" and replaced it with "two". Then n3 joined, and n2 came back. A read of both keepers found ${listed(values)}`,
    store.operations.at(-1),
    'Name a write once, when its put comes. Send that same version in each retry, also after the members have changed. A keeper reconciles it with the versions that it has.',
  );
}

/** Without a separator, write 11 of n1 and write 1 of n11 have the same name. */
async function writeAtMembersWithSimilarIds(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 11, members: 1, copies: 2 });
  await answered(store, store.request('n11', { kind: 'join', copies: 2 }));
  await oneRing(store);
  const written: string[] = [];
  for (const node of ['n1', 'n11']) {
    for (let number = 1; number <= WRITES_OF_EACH; number++) {
      const value = `v${number} of ${node}`;
      written.push(value);
      await stored(store, node, 'k1', value, { w: 2 });
    }
  }
  const { values } = await found(store, 'n1', 'k1', 2);
  const lost = written.filter((value) => !values.includes(value));
  store.expect(
    lost.length === 0,
    `n1 and n11 each took ${WRITES_OF_EACH} writes of k1 without a context. A read of both keepers did not find ${listed(lost)}`,
    store.operations.at(-1),
    'Look whether two writes have the same name. Put a separator between your whole id and the number: without one, write 11 of n1 and write 1 of n11 are both n111.',
  );
}
