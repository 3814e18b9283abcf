// Part F: one of three keepers is away. The other two are enough for a request, but not for a handover.

import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { COPIES } from '../five.ts';
import { allowForBackoff, patientStoreOf, waitForMinutes } from '../long-outage.ts';
import { allIn, answered, EVENTUALLY_MS, get, keepersOf, kept, put } from '../store.ts';
import { stored, storeOf } from '../store.ts';
import { keyWhoseWalk } from '../walks.ts';
import { retryBehindAWaitingWrite } from './later-request.ts';
import { handOverPastAnAbsentKeeper } from './other-new-keeper.ts';
import { completeAQuorumByAJoin } from './returning-keeper.ts';

export const aRetryReachesAnyQuorum = labTest<ConsistentHashing>({
  id: 'F13',
  title: 'a request whose first try is lost finds its quorum, whichever keeper is away',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide:
    'First make F3 pass. At each retry, ask all keepers that have not answered. If you ask only as many as the quorum lacks, you may pick the unreachable one each time.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: COPIES, copies: COPIES });
    for (const [near, away] of [
      ['n2', 'n3'],
      ['n3', 'n2'],
    ] as const) {
      store.partition(['n1'], [near, away]);
      const write = put(store, 'n1', 'k1', `without ${away}`, { w: 2 });
      const read = get(store, 'n1', 'k1', 2);
      await store.runFor(ROUND_TRIP_MS);
      store.heal();
      store.partition(['n1', near], [away]);
      await store.runUntil(() => write.answered && read.answered, {
        withinMs: EVENTUALLY_MS,
        what: 'n1 answers a write (w = 2) and a read (r = 2) of k1',
        cause: () => ({
          sentence: `The first try was lost, and ${away} is still cut off. But the keepers n1 and ${near} reach each other, and are a quorum`,
          at: write.answered ? read : write,
        }),
      });
      store.heal();
    }
    await completeAQuorumByAJoin(subject);
    await retryBehindAWaitingWrite(subject);
  },
});

export const aMajorityEndsNoHandover = labTest<ConsistentHashing>({
  id: 'F14',
  title: 'a handover waits for the new keeper, although a majority has confirmed',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide: 'First make F7 pass. Delete a key only when all of its keepers have confirmed it.',
  run: async (subject) => {
    const store = await patientStoreOf(subject, { nodes: COPIES + 1, copies: COPIES });
    const keys = Array.from({ length: 40 }, (_, index) => `k${index + 1}`);
    const key = store.need(
      keys.find((one) => !keepersOf(store.nodes, COPIES, one).includes('n4')),
      'n4 keeps each of forty keys',
    );
    await stored(store, 'n1', key, 'one', { w: COPIES });
    store.partition(['n1', 'n2', 'n3'], ['n4']);
    const leave = store.request('n3', { kind: 'leave' });
    await waitForMinutes(store);
    store.expect(
      !leave.answered,
      `n3 was asked to leave and said ${leave.response?.kind}, while n4, which is to keep ${key} in its place, could not be reached: of three copies only those of n1 and n2 are left`,
      leave,
      'A majority of confirmations is not enough: it may consist of the keepers that had the key before. Keep your copy until each keeper has confirmed it, however long that takes.',
    );
    store.heal();
    await allowForBackoff(store, () => leave.answered);
    await answered(store, leave);
    await makeRoomForAnAbsentKeeper(subject);
    await handOverPastAnAbsentKeeper(subject);
  },
});

/** n4 joins, and takes the place of the keeper n3, which stays a member. No message reaches n4. */
async function makeRoomForAnAbsentKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: COPIES + 1, members: COPIES, copies: COPIES });
  const { key } = keyWhoseWalk(store.nodes, (walk) => walk.at(-1) === 'n3');
  await stored(store, 'n1', key, 'one', { w: COPIES });
  for (const from of ['n1', 'n2', 'n3']) store.cutOneWay(from, 'n4');
  store.request('n4', { kind: 'join', copies: COPIES });
  await store.runFor(3000);
  store.expect(
    allIn(await kept(store, 'n3', key)).includes('one'),
    `n4 joined, and is to keep ${key} in the place of n3. No message has reached n4, but n3 has deleted its copy: of three copies only those of n1 and n2 are left`,
    store.operations.at(-1),
    'A member that a join pushes off the preference list hands the key over like one that leaves. Keep your copy until each keeper has confirmed it: the first confirmations may come from those that had the key before.',
  );
}
