// Part E: much work waits for the absent n2. One key and one request in the middle of it have to reach n3.

import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk, manyKeysOf } from '../backlog.ts';
import { EVENTUALLY_MS, eventually, get, kept, namesUpTo, stored, storeOf } from '../store.ts';

const WAITING = 40;
/** Enough for a member that tries all waiting work again after each round trip, until the test gives up. */
const MAX_EVENTS = 250_000;
const OF_N2 = manyKeysOf('n2', namesUpTo(3), WAITING);
/** n1 owns this key until n3 joins. */
const OF_N3 = keyWithWalk(['n3', 'n1', 'n2']);
const KEYS = OF_N2.toSpliced(WAITING / 2, 0, OF_N3);

export const aBacklogHoldsUpNothing = labTest<ConsistentHashing>({
  id: 'E15',
  title: 'many keys and requests that wait for an absent member hold up no others',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide: 'First make E11 and E13 pass. Send all waiting keys and requests again by a timer.',
  run: async (subject) => {
    await handOverAmidABacklog(subject);
    await askAgainAmidABacklog(subject);
  },
});

async function handOverAmidABacklog(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 1, copies: 1, maxEvents: MAX_EVENTS });
  for (const key of KEYS) await stored(store, 'n1', key, 'one');
  for (const from of ['n1', 'n3']) store.cutOneWay(from, 'n2');
  store.request('n2', { kind: 'join', copies: 1 });
  await store.runFor(200);
  store.request('n3', { kind: 'join', copies: 1 });
  await eventually(
    store,
    async () =>
      (await kept(store, 'n1', OF_N3)).values.length === 0
        ? undefined
        : `No message reaches n2, so ${WAITING} keys wait at n1. n1 reaches n3, which has joined and owns ${OF_N3}, but has not handed that key over`,
    'First make E13 pass. If you send only some keys at a time, set that limit for each owner: the keys of an absent owner fill a common limit for ever.',
  );
}

async function askAgainAmidABacklog(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1, maxEvents: MAX_EVENTS });
  for (const to of ['n2', 'n3']) store.cutOneWay('n1', to);
  const reads = KEYS.map((key) => get(store, 'n1', key));
  const read = reads[KEYS.indexOf(OF_N3)];
  await store.runFor(10);
  store.heal();
  store.cutOneWay('n1', 'n2');
  await store.runUntil(() => read?.answered === true, {
    withinMs: EVENTUALLY_MS,
    what: `n1 is asked to read ${OF_N3}, and answers`,
    cause: () => ({
      sentence: `Its first try was lost, but now n1 reaches the owner n3. ${WAITING} other reads wait at n1, because no message reaches n2`,
      at: read,
      advice:
        'First make E2 pass. Ask again for every waiting request, not only for the oldest or the newest few. A request that waits for an absent owner must not hold up the others.',
    }),
  });
}
