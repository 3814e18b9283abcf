// Part E: the first try of a handover is lost, and the members keep getting writes.

import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { handOverUnderLoss } from '../alternate-loss.ts';
import { keyWithWalk, manyKeysOf, oneUnderEach } from '../backlog.ts';
import { handOverAtAnyAge } from '../old-cluster.ts';
import { eventually, expectKept, firstKeyOf, get, keepersOf } from '../store.ts';
import { kept, put, stored, storeOf } from '../store.ts';

/** Less than a round trip, and so less than a sensible wait before a retry. */
const WRITE_EVERY_MS = 15;
/** Far longer than a sensible wait before a retry. */
const BUSY_MS = 5000;

export const aBusyMemberHandsOver = labTest<ConsistentHashing>({
  id: 'E13',
  title:
    'a member sends a key to its new owner again while writes keep coming, or when only other keys have arrived',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide: 'First make E5 pass. Send a key again by a timer until its new owner has confirmed it.',
  run: async (subject) => {
    await handOverWhileBusy(subject);
    await handOverUnderLoss(subject);
    await handOverPastAnAbsentOwner(subject);
    await handOverAtAnyAge(subject);
    await handOverWhileARequestWaits(subject);
  },
});

async function handOverWhileBusy(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  await stored(store, 'n1', key, 'one');
  store.cutOneWay('n1', 'n2');
  store.request('n2', { kind: 'join', copies: 1 });
  await eventually(store, async () => {
    const { members } = await kept(store, 'n1', key);
    return members.includes('n2') ? undefined : 'n1 has not heard that n2 has joined';
  });
  // The cut has to drop the first try, which may still be under way.
  await store.runFor(ROUND_TRIP_MS);
  store.heal();
  const untilMs = store.nowMs + BUSY_MS;
  // n2 is busy, too. Otherwise its comparisons of part G would fetch the key.
  const unwritten = store.nodes.map((node) => ({ node, keys: freshKeysOf(node, store.nodes) }));
  while (store.nowMs < untilMs) {
    for (const { node, keys } of unwritten) put(store, node, keys.next().value, 'one');
    await store.runFor(WRITE_EVERY_MS);
    if ((await kept(store, 'n2', key)).values.includes('one')) return;
  }
  const lastLook = store.operations.at(-1);
  // A member that never sends the key again fails here, with other advice.
  await expectKept(store, store.nodes, 1, oneUnderEach([key]));
  store.expect(
    false,
    `n2 joined during a short cut, and then each member was asked to write another key every ${WRITE_EVERY_MS} ms. ` +
      `${key} reached its new owner n2 only when the writes stopped, ${BUSY_MS / 1000} seconds later`,
    lastLook,
    'setTimer replaces a pending timer of the same name. If each write sets the timer of the handover, it never fires at a busy member. Set it only when it is not pending.',
  );
}

/** n1 has keys for two new members. No message reaches n2, whose keys were written first and last. */
async function handOverPastAnAbsentOwner(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 1, copies: 1 });
  const [before = '', after = ''] = manyKeysOf('n2', store.nodes, 2);
  // n1 owns this key until n3 joins.
  const key = keyWithWalk(['n3', 'n1', 'n2']);
  for (const one of [before, key, after]) await stored(store, 'n1', one, 'one');
  for (const from of ['n1', 'n3']) store.cutOneWay(from, 'n2');
  store.request('n2', { kind: 'join', copies: 1 });
  await store.runFor(200);
  store.request('n3', { kind: 'join', copies: 1 });
  await eventually(
    store,
    async () => {
      const story = `n2 and n3 joined, and no message reaches n2. n1 reaches n3, which owns ${key} now`;
      if (!(await kept(store, 'n3', key)).values.includes('one'))
        return `${story}, but n3 has not got it`;
      const { values } = await kept(store, 'n1', key);
      return values.length === 0 ? undefined : `${story} and has it, but n1 still keeps its copy`;
    },
    'Send the keys of every new owner each time that your timer fires, and delete each key when its own owner has confirmed it. An owner that stays away must not hold up the others.',
  );
}

/** A get waits at n1 for the absent n2. Meanwhile n3 joins, and the first try of the handover to n3 is lost. */
async function handOverWhileARequestWaits(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 2, copies: 1 });
  // n1 owns this key until n3 joins.
  const key = keyWithWalk(['n3', 'n1', 'n2']);
  await stored(store, 'n1', key, 'one');
  for (const to of ['n2', 'n3']) store.cutOneWay('n1', to);
  get(store, 'n1', firstKeyOf('n2', store.nodes));
  store.request('n3', { kind: 'join', copies: 1 });
  await store.runFor(200);
  store.heal();
  store.cutOneWay('n1', 'n2');
  await eventually(
    store,
    async () =>
      (await kept(store, 'n1', key)).values.length === 0
        ? undefined
        : `A get waits at n1, because no message reaches its owner n2. n3 joined during a short cut, and owns ${key} now. n1 reaches n3 again, but has not handed ${key} over`,
    'Your member hands keys over while no request waits. Let it do so while one waits, too: it may wait for minutes. If retries and handovers share a timer, do both each time that it fires.',
  );
}

function* freshKeysOf(owner: NodeId, members: readonly NodeId[]): Generator<string, never> {
  for (let count = 1; ; count++) {
    const key = `other${count}`;
    if (keepersOf(members, 1, key).includes(owner)) yield key;
  }
}
