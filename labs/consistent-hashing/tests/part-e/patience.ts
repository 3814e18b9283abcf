import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf, oneUnderEach } from '../backlog.ts';
import { expectWriteAnswered } from '../causes/forgotten-write.ts';
import { allowForBackoff, patientStoreOf, waitForMinutes } from '../long-outage.ts';
import { answered, foundBy, listed, expectKept, firstKeyOf, get, kept, put } from '../store.ts';
import { stored, storeOf } from '../store.ts';
import { expectOutsiderRefuses } from './refusal.ts';

const LEAVING = 'still hands a key over, but is no member any more';

export const nobodyGivesUp = labTest<ConsistentHashing>({
  id: 'E10',
  title: 'requests and a handover outlast a long partition, and many requests may wait at once',
  reading: { work: 'decandia-2007', section: '4.8.1 Ring Membership' },
  guide:
    'A member that cannot be reached is still a member. Keep every request and every handover, and send it again until it is answered. Set no limit on the tries, on the time, or on how many wait.',
  run: async (subject) => {
    await outlastALongCut(subject);
    await outlastACutWithoutALeave(subject);
    await waitInNumbers(subject);
    await writeToWhoLeftLongAgo(subject);
  },
});

async function outlastALongCut(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await patientStoreOf(subject, { nodes: 2, copies: 1 });
  const [handed = '', waiting = ''] = manyKeysOf('n2', store.nodes, 2);
  await stored(store, 'n2', handed, 'one');
  store.partition(['n1'], ['n2']);
  const write = put(store, 'n1', waiting, 'one');
  const read = get(store, 'n1', waiting);
  const leave = store.request('n2', { kind: 'leave' });
  if (!(await kept(store, 'n2', handed)).members.includes('n2')) {
    await expectOutsiderRefuses(store, get(store, 'n2', handed), LEAVING);
    await expectOutsiderRefuses(
      store,
      put(store, 'n2', firstKeyOf('n1', store.nodes), 'one'),
      LEAVING,
    );
    await expectOutsiderRefuses(store, store.request('n2', { kind: 'leave' }), LEAVING);
  }
  await waitForMinutes(store);
  store.expect(
    leave.response?.kind !== 'done',
    `n2 had the only copy of ${handed} and could not reach n1, but answered its leave with done`,
    leave,
    'Keep a key until its new owner has confirmed it, and answer a leave only when no key is left. Neither has a time limit.',
  );
  store.heal();
  const healedAtMs = store.nowMs;
  await allowForBackoff(store, () => write.answered && read.answered && leave.answered);
  await expectWriteAnswered(store, write, healedAtMs);
  await answered(store, read);
  await answered(store, leave);
  await expectKept(store, ['n1'], 1, oneUnderEach([handed, waiting]));
}

/** A member that has given up may ask again when it hears of a leave. Here only its timer can make it ask. */
async function outlastACutWithoutALeave(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await patientStoreOf(subject, { nodes: 2, copies: 1 });
  const [written = '', read = ''] = manyKeysOf('n2', store.nodes, 2);
  await stored(store, 'n2', read, 'before');
  store.partition(['n1'], ['n2']);
  const writing = put(store, 'n1', written, 'one');
  const reading = get(store, 'n1', read);
  await waitForMinutes(store);
  store.heal();
  await allowForBackoff(store, () => writing.answered && reading.answered);
  await answered(store, writing);
  await answered(store, reading);
  const { values } = foundBy(store, reading);
  store.expect(
    values.includes('before'),
    `n2 has "before" under ${read}, and was cut off for minutes. A read at n1 found ${listed(values)}`,
    reading,
    'Answer a get with what the owner has sent, however long that takes. Silence does not mean that the key has no value.',
  );
  await expectKept(store, store.nodes, 1, oneUnderEach([written]));
}

/** n1 has not heard of the leave, and still takes n2 for the owner. */
async function writeToWhoLeftLongAgo(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await patientStoreOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  store.partition(['n1'], ['n2']);
  store.request('n2', { kind: 'leave' });
  await waitForMinutes(store);
  store.inject({
    kind: 'rule',
    atMs: store.nowMs,
    to: 'n1',
    message: 'gossip',
    verdict: 'drop',
    forMs: 500,
  });
  // The cut has to drop the gossip that is under way.
  await store.runFor(10);
  store.heal();
  await stored(store, 'n1', key, 'one');
  await expectKept(
    store,
    ['n1'],
    1,
    oneUnderEach([key]),
    'n2 left minutes before this write, but n1 had not heard of that. A node that has left still hands over each key that reaches it: keep its timer running, or set it again. Give setTimer a delay, and not this.now() plus a delay.',
  );
}

async function waitInNumbers(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const keys = manyKeysOf('n2', store.nodes, 70);
  store.partition(['n1'], ['n2']);
  const writes = keys.map((key) => put(store, 'n1', key, 'one'));
  await store.runFor(1);
  store.heal();
  await answered(store, ...writes);
  await expectKept(store, store.nodes, 1, oneUnderEach(keys));
}
