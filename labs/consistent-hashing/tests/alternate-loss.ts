// Parts E and G: a member may send many keys in several messages. Here only some of those arrive.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../contract.ts';
import { ROUND_TRIP_MS } from '../given.ts';
import { manyKeysOf, oneUnderEach } from './backlog.ts';
import {
  allIn,
  answered,
  eventually,
  expectKept,
  kept,
  put,
  type Store,
  storeOf,
} from './store.ts';

/** More than the usual limits of a message: 20, 50, 64 and 100. */
const MANY_KEYS = 105;
const LOSSY_MS = 1000;

export async function handOverUnderLoss(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const isShifted of [false, true]) {
    const store = await storeOf(subject, { nodes: 2, copies: 1 });
    const keys = manyKeysOf('n2', store.nodes, MANY_KEYS);
    await answered(store, ...keys.map((key) => put(store, 'n2', key, 'one')));
    loseEverySecond(store, isShifted);
    const leave = store.request('n2', { kind: 'leave' });
    await store.runFor(LOSSY_MS);
    await expectNoneLost(store, keys, `n2 had ${MANY_KEYS} keys, and was asked to leave`);
    await answered(store, leave);
    await expectKept(store, ['n1'], 1, oneUnderEach(keys));
  }
}

export async function handOffUnderLoss(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const isShifted of [false, true]) {
    const store = await storeOf(subject, { nodes: 2, copies: 1 });
    const keys = manyKeysOf('n1', store.nodes, MANY_KEYS);
    store.partition(['n1'], ['n2']);
    await answered(store, ...keys.map((key) => put(store, 'n2', key, 'one', { sloppy: true })));
    // The cut has to drop the last try of each write, which may still be under way.
    await store.runFor(ROUND_TRIP_MS);
    store.heal();
    loseEverySecond(store, isShifted);
    await store.runFor(LOSSY_MS);
    await expectNoneLost(store, keys, `n2 stood in for n1 in ${MANY_KEYS} writes`);
  }
}

/** Loses the odd messages from n2 to n1, or the even ones. So the last message of a round arrives in one of the two runs. */
function loseEverySecond(store: Store, isShifted: boolean): void {
  const link = { atMs: store.nowMs, from: 'n2', to: 'n1', forMs: LOSSY_MS };
  if (isShifted) store.inject({ ...link, kind: 'rule', nth: 1, verdict: 'deliver' });
  store.inject({ ...link, kind: 'link', burstLoss: { beginProbability: 1, endProbability: 1 } });
}

async function expectNoneLost(store: Store, keys: readonly string[], story: string): Promise<void> {
  const has = async (node: string, key: string): Promise<boolean> =>
    allIn(await kept(store, node, key)).includes('one');
  for (const key of keys) {
    const isHeld = async (): Promise<boolean> => (await has('n1', key)) || has('n2', key);
    // A look need not show a key that is on its way.
    await eventually(
      store,
      async () =>
        (await isHeld())
          ? undefined
          : `${story}. Then every second message from n2 to n1 was lost for ${LOSSY_MS} ms. No node has "one" under ${key} any more`,
      'Delete a key or a hint only when a confirmation covers it. If you send them in several messages, or only some at a time, a confirmation covers only those of the message that it answers.',
    );
  }
}
