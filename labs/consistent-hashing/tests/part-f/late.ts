import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { answered, type Asked, firstKeyOf, found, foundBy, get, listed, put } from '../store.ts';
import { type Store, stored, storeOf } from '../store.ts';

const LATE_MS = 200;
/** Long enough for every keeper to get a question and send its answer. */
const ASKED_MS = 30;
/** By then a member has forgotten a request that it has answered. */
const LONG_AFTER_MS = 2000;

export const aLateAnswerCountsForNoOther = labTest<ConsistentHashing>({
  id: 'F11',
  title: 'a late answer does not count for the next request of the same key',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide:
    'First make F3 and F4 pass. Give each put and get a number that you never use again, and let every answer repeat it. Match answers by that number: the key does not say which request an answer belongs to.',
  run: async (subject) => {
    await confirmLate(subject, 0);
    await confirmLate(subject, LONG_AFTER_MS);
    await answerLate(subject);
    await readWhileAReadWaits(subject);
  },
});

export const aContextCoversWhatWasRead = labTest<ConsistentHashing>({
  id: 'F12',
  title: 'the context of a read covers no value that the read did not return',
  reading: { work: 'decandia-2007', section: '4.4 Data Versioning' },
  guide:
    'First make F2 pass. Compute the values and the context of a read from the same list of versions. Your own copy may have got a newer version while the read waited.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 2, copies: 2 });
    const key = firstKeyOf('n1', store.nodes);
    await stored(store, 'n1', key, 'one', { w: 2 });
    delayAnswersOf(store, 'n2');
    const read = get(store, 'n1', key, 2);
    await store.runFor(ASKED_MS);
    await stored(store, 'n1', key, 'two');
    await answered(store, read);
    store.heal();
    const { values: seen, context } = foundBy(store, read);
    await stored(store, 'n1', key, 'three', { w: 2, context });
    const { values } = await found(store, 'n1', key, 2);
    store.expect(
      seen.includes('two') || values.includes('two'),
      `n1 stored "two" under ${key} while a read waited. That read returned ${JSON.stringify(seen)}, and "three" was written with its context. ` +
        `No writer has seen "two", but a read of both keepers now finds ${JSON.stringify(values)}`,
      read,
    );
    await readWhileAWriteWaits(subject);
  },
});

/** The first try of a write is lost. So a read at the same member does not find it. */
async function readWhileAWriteWaits(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  const { nowMs: atMs } = store;
  store.inject({ kind: 'link', atMs, from: 'n1', to: 'n2', lossProbability: 1, forMs: 1 });
  const write = put(store, 'n1', key, 'one');
  await store.runFor(2);
  const read = get(store, 'n1', key);
  await answered(store, read, write);
  const { values: seen, context } = foundBy(store, read);
  await stored(store, 'n1', key, 'two', { context });
  const { values } = await found(store, 'n1', key);
  store.expect(
    seen.includes('one') || values.includes('one'),
    `while the write of "one" under ${key} waited at n1, a read there returned ${JSON.stringify(seen)}. Then "two" was written with its context. ` +
      `No writer has seen "one", but a read now finds ${JSON.stringify(values)}`,
    read,
    'Compute the values and the context of a read from the same list of versions. Add no write to a context or a past because you coordinate it: it may be another client’s.',
  );
}

function delayAnswersOf(store: Store, from: string, delayMs = LATE_MS): void {
  store.inject({ kind: 'link', atMs: store.nowMs, from, to: 'n1', delayMs });
}

/** Loses every message from or to n1 that is sent from now on. Unlike a partition, it spares those under way. */
function isolateN1(store: Store): void {
  const loss = { kind: 'link', atMs: store.nowMs, lossProbability: 1 } as const;
  for (const other of ['n2', 'n3']) {
    store.inject({ ...loss, from: 'n1', to: other });
    store.inject({ ...loss, from: other, to: 'n1' });
  }
}

/** The second write begins `pauseMs` after the first is over. */
async function confirmLate(subject: Subject<ConsistentHashing>, pauseMs: number): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  const key = firstKeyOf('n1', store.nodes);
  delayAnswersOf(store, 'n3', pauseMs + LATE_MS);
  await stored(store, 'n1', key, 'one', { w: 2 });
  await store.runFor(pauseMs + ASKED_MS);
  isolateN1(store);
  await store.runFor(1);
  const write = put(store, 'n1', key, 'two', { w: 2 });
  await store.runFor(2 * LATE_MS);
  store.expect(
    write.response?.kind !== 'stored',
    `n1 said stored to the write of "two" under ${key} (w = 2), which reached no other keeper. Only n3's answer to the earlier write of "one" was still under way`,
    write,
  );
}

/** The others store a value without n1. Then n1 reads it, while earlier answers are still under way. */
async function readAfterAWrite(store: Store, key: string): Promise<Asked> {
  await store.runFor(ASKED_MS);
  isolateN1(store);
  await stored(store, 'n2', key, 'one', { w: 2 });
  const read = get(store, 'n1', key, 2);
  await store.runFor(2 * LATE_MS);
  store.heal();
  await answered(store, read);
  return read;
}

async function readWhileAReadWaits(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  const key = firstKeyOf('n2', store.nodes);
  for (const keeper of ['n2', 'n3']) delayAnswersOf(store, keeper);
  get(store, 'n1', key, 2);
  const read = await readAfterAWrite(store, key);
  const { values } = foundBy(store, read);
  store.expect(
    values.includes('one'),
    `n2 and n3 stored "one" under ${key} (w = 2), while a read at n1 waited for their answers. After that n1 was asked to read ${key} again (r = 2), and found ${listed(values)}`,
    read,
    'A get may count only answers to questions that were sent after it began. It cannot share the answers of a get that is already waiting.',
  );
}

async function answerLate(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  const key = firstKeyOf('n2', store.nodes);
  delayAnswersOf(store, 'n3');
  await found(store, 'n1', key, 2);
  const read = await readAfterAWrite(store, key);
  const { values } = foundBy(store, read);
  store.expect(
    values.includes('one'),
    `n2 and n3 stored "one" under ${key} (w = 2). After that n1 read ${key} (r = 2), and found ${listed(values)}. n3's answer to an earlier read was still under way`,
    read,
  );
}
