// Part G: one keeper is back, and its stand-in keeps getting hints for another.

import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf } from '../backlog.ts';
import { handOffAtAnyAge } from '../old-cluster.ts';
import {
  answered,
  eventually,
  firstKeyOf,
  keepersOf,
  kept,
  put,
  stored,
  storeOf,
} from '../store.ts';
import { workPastAnAbsentKeeper } from './waiting-work.ts';

/** Less than a round trip, and so less than a sensible wait before a retry. */
const WRITE_EVERY_MS = 15;
/** Far longer than a sensible wait before a retry. */
const BUSY_MS = 5000;

export const aBusyStandInHandsOff = labTest<ConsistentHashing>({
  id: 'G12',
  title: 'a stand-in sends a hint again while hints for another keeper keep coming',
  reading: { work: 'decandia-2007', section: '4.6 Handling Failures: Hinted Handoff' },
  guide:
    'First make G1 and G8 pass. Send each hint again by a timer, also while another keeper is away.',
  run: async (subject) => {
    await workPastAnAbsentKeeper(subject);
    await handOffWhileBusy(subject);
    await handOffAtAnyAge(subject);
  },
});

async function handOffWhileBusy(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  const busyKey =
    manyKeysOf('n3', store.nodes, 30).find((one) => keepersOf(store.nodes, 2, one)[1] === 'n1') ??
    'k1';
  const hasArrived = async (): Promise<boolean> =>
    (await kept(store, 'n2', key)).values.includes('one');
  const writeUntil = async (isDone: () => boolean | Promise<boolean>): Promise<boolean> => {
    for (const untilMs = store.nowMs + BUSY_MS; store.nowMs < untilMs;) {
      put(store, 'n1', busyKey, 'two', { sloppy: true });
      await store.runFor(WRITE_EVERY_MS);
      if (await isDone()) return true;
    }
    return false;
  };
  store.partition(['n1'], ['n2'], ['n3']);
  await stored(store, 'n1', key, 'one', { sloppy: true });
  // From the answer to this write on, n1 gets one hint after another.
  const first = put(store, 'n1', busyKey, 'two', { sloppy: true });
  const isInTime = await writeUntil(() => first.answered);
  // A member that never stands in fails here, with other advice.
  if (!isInTime) await answered(store, first);
  store.expect(
    isInTime,
    `n1 can stand in for the absent n3, and was asked for a sloppy write every ${WRITE_EVERY_MS} ms. ` +
      `It answered the first only when the writes stopped, ${BUSY_MS / 1000} seconds later`,
    first,
    'setTimer replaces a pending timer of the same name. If each request sets the timer after which stand-ins are asked, it never fires at a busy member. Give each request a timer of its own.',
  );
  // The cut has to drop the last try, which may still be under way.
  await writeUntil(() => true);
  store.heal();
  store.partition(['n1', 'n2'], ['n3']);
  if (await writeUntil(hasArrived)) return;
  const lastLook = store.operations.at(-1);
  await eventually(store, async () =>
    (await hasArrived())
      ? undefined
      : `n2 can be reached, and has not got ${key} from its stand-in n1`,
  );
  store.expect(
    false,
    `n1 had a hint for n2, and was asked for a sloppy write for the absent n3 every ${WRITE_EVERY_MS} ms. ` +
      `The hint reached n2 only when the writes stopped, ${BUSY_MS / 1000} seconds after n2 was back`,
    lastLook,
    'setTimer replaces a pending timer of the same name. If each new hint sets the timer of the handoff, it never fires at a busy stand-in. Set it only when it is not pending.',
  );
}
