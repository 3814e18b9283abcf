import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf, oneUnderEach } from '../backlog.ts';
import { answered, eventually, foundBy, get, keepersOf, kept } from '../store.ts';
import { EVENTUALLY_MS, expectKept, listed, put, stored, storeOf } from '../store.ts';
import { askAgainAtAnyAge } from '../old-cluster.ts';
import { expectOvertakenWriteKept } from '../overtaken-writes.ts';
import { joinWhileRequestsWait } from './joining-coordinator.ts';
import { leaveWhileRequestsWait } from './leaving-coordinator.ts';

/** Less than a round trip, and so less than a sensible wait before a retry. */
const REQUEST_EVERY_MS = 15;
/** Far longer than a sensible wait before the first retry. */
const BUSY_MS = 10_000;
const STAYING = ['n1', 'n3'];
const HAND_OVER =
  'n2 has left, and its key has to reach n1 and stay there. First make E4, E6 and E7 pass.';

export const aBusyMemberAsksAgain = labTest<ConsistentHashing>({
  id: 'E11',
  title: 'a member asks again while other requests keep coming',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide: 'First make E2 pass. Send a request again by a timer until it is answered.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 2, copies: 1 });
    const [written = '', read = ''] = manyKeysOf('n2', store.nodes, 2);
    store.partition(['n1'], ['n2']);
    const write = put(store, 'n1', written, 'one');
    await store.runFor(10);
    store.heal();
    const untilMs = store.nowMs + BUSY_MS;
    while (!write.answered && store.nowMs < untilMs) {
      get(store, 'n1', read);
      await store.runFor(REQUEST_EVERY_MS);
    }
    const isInTime = write.answered;
    // A member that never asks again fails here, with other advice.
    await answered(store, write);
    store.expect(
      isInTime,
      `n1 was asked to write ${written} during a partition of 10 ms, and then to read ${read} every ${REQUEST_EVERY_MS} ms. ` +
        `It answered the write only when the reads stopped, ${BUSY_MS / 1000} seconds later`,
      write,
      'setTimer replaces a pending timer of the same name, so a timer that every request sets never fires at a busy member. Give each request a timer of its own, or set the common timer only when it is not pending.',
    );
    await expectOvertakenWriteKept(subject);
    await askAgainAtAnyAge(subject);
  },
});

export const aRetryAsksTheNewOwner = labTest<ConsistentHashing>({
  id: 'E12',
  title: 'a request outlasts a leave, and asks the new owner if its key moves',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'First make E4 pass. The owner of a key may change while a request waits. Ask the ring for the owner at each retry, and do not store it with the request.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 3, copies: 1 });
    const goesToN1 = (key: string): boolean => keepersOf(STAYING, 1, key)[0] === 'n1';
    const key = manyKeysOf('n2', store.nodes, 30).find(goesToN1) ?? '';
    await stored(store, 'n2', key, 'one');
    // n3 hears of the leave, but can ask nobody while the key is on its way.
    store.cutOneWay('n3', 'n1');
    store.cutOneWay('n3', 'n2');
    const read = get(store, 'n3', key);
    await store.runFor(10);
    await answered(store, store.request('n2', { kind: 'leave' }));
    await eventually(store, async () => {
      for (const node of STAYING) {
        const { members } = await kept(store, node, key);
        if (members.includes('n2')) return `${node} has not heard that n2 has left`;
      }
      return undefined;
    });
    // Until n1 heard, it may have handed the key back. And the cut has to drop the questions that n3 sent before it heard.
    await store.runFor(100);
    await expectKept(store, STAYING, 1, oneUnderEach([key]), HAND_OVER);
    store.expect(
      !read.answered || foundBy(store, read).values.includes('one'),
      `n3 answered that it found no value "one" under ${key}, although none of its messages had reached an owner of that key`,
      read,
      'A read that is not sloppy counts only the answers of keepers. Until they come, ask again: do not give up, and do not answer from your own store.',
    );
    store.heal();
    await answered(store, read);
    const { values } = foundBy(store, read);
    store.expect(
      values.includes('one'),
      `while a read of ${key} waited at n3, n2 left and handed the key to n1. n3 knew of the leave before it could ask anybody, and the read found ${listed(values)}`,
      read,
    );
    await writeWhileTheOwnerLeaves(subject, key);
    await leaveWhileRequestsWait(subject);
    await joinWhileRequestsWait(subject);
  },
});

/** n3 never reaches the old owner again, so only the new one can confirm the write. */
async function writeWhileTheOwnerLeaves(
  subject: Subject<ConsistentHashing>,
  key: string,
): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  store.cutOneWay('n3', 'n2');
  const write = put(store, 'n3', key, 'one');
  await store.runFor(10);
  await answered(store, store.request('n2', { kind: 'leave' }));
  await store.runUntil(() => write.answered, {
    withinMs: EVENTUALLY_MS,
    what: `n3 is asked to write "one" under ${key}, and answers`,
    cause: () => ({
      sentence:
        'n3 does not reach n2, which owned the key. But n2 has left, and n3 reaches the new owner n1',
      at: write,
      advice: 'Ask the ring for the owner at each retry, for a put as for a get.',
    }),
  });
}
