import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { noHandover } from '../causes/unanswered.ts';
import { answered, EVENTUALLY_MS, expectKept, kept, listed, stored, storeOf } from '../store.ts';
import type { Store } from '../store.ts';

export const aLoneMemberKeepsItsKeys = labTest<ConsistentHashing>({
  id: 'E8',
  title: 'a member that knows no other keeps its keys, even when it leaves',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'A node may leave before it has heard of any other member. Then its ring is empty, and a key has no owner. Keep the key until gossip brings a member, and hand it over then.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
    store.partition(['n1'], ['n2']);
    await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
    await stored(store, 'n2', 'k1', 'one');
    const { values } = await kept(store, 'n2', 'k1');
    store.expect(
      String(values) === 'one',
      `n2 owns k1 on the ring that it knows, and acknowledged the write of "one", but its own copy has ${listed(values)}`,
      store.operations.at(-1),
      'If you own the key yourself, put the value into your own copy before you answer.',
    );
    await joinAgain(store, 'was a member already');
    const leave = store.request('n2', { kind: 'leave' });
    await store.runFor(500);
    store.expect(
      !leave.answered,
      `n2 is cut off with the only copy of k1, was asked to leave, and said ${leave.response?.kind}`,
      leave,
    );
    await joinAgain(store, 'had begun to leave');
    await answered(store, leave);
    store.expect(
      leave.response?.kind === 'refused',
      `n2 was asked to leave, and to join again before it was done: it answered the leave with ${leave.response?.kind} instead of refused`,
      leave,
      'A node that joins again before its leave is done has not left. Answer that leave with refused.',
    );
    const again = store.request('n2', { kind: 'leave' });
    await store.runFor(100);
    store.heal();
    await store.runUntil(() => again.answered, {
      withinMs: EVENTUALLY_MS,
      what: 'n2 is asked to leave, and answers',
      cause: () => noHandover(store, again, 'n1'),
    });
    await expectKept(store, ['n1'], 1, new Map([['k1', ['one']]]));
  },
});

/** n2 is cut off with the only copy of k1, and is asked to join. */
async function joinAgain(store: Store, standing: string): Promise<void> {
  const join = store.request('n2', { kind: 'join', copies: 1 });
  await answered(store, join);
  store.expect(
    join.response?.kind === 'done',
    `n2 ${standing}, was asked to join, and said ${join.response?.kind}`,
    join,
    'Answer every join with done at once, also a repeated one.',
  );
  const { values } = await kept(store, 'n2', 'k1');
  store.expect(
    values.includes('one'),
    `n2 had the only copy of k1, and ${standing}. It was asked to join again, and now it has ${listed(values)}`,
    join,
    'A join is no fresh start. A node may join many times, and keeps its keys and its waiting requests each time.',
  );
}
