// Timers have to work alike at any time. Other scenes begin at time 0, where a point in time and a delay are nearly the same.

import { pauseAll, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../contract.ts';
import { eventually, firstKeyOf, get, kept, put, type Store, stored, storeOf } from './store.ts';

const A_DELAY =
  'The same steps worked in a new cluster. setTimer takes a delay, not a point in time: with this.now() + 50, a node waits as long as it has been running.';

/** Runs the cluster until `isDone`, or fails the test with the problem. */
type WaitFor = (isDone: () => boolean | Promise<boolean>, problem: string) => Promise<void>;

/** Plays a scene with two members twice: in a new cluster, where a failure gets `advice`, and in one that is minutes old. */
async function atBothAges(
  subject: Subject<ConsistentHashing>,
  { copies, advice }: { readonly copies: number; readonly advice: string },
  scene: (store: Store, waitFor: WaitFor) => Promise<void>,
): Promise<void> {
  for (const isOld of [false, true]) {
    const store = await storeOf(subject, { nodes: 2, copies });
    if (isOld) await pauseAll(store);
    await store.runFor(100);
    const age = isOld ? 'The cluster was minutes old. ' : '';
    await scene(store, (isDone, problem) =>
      eventually(
        store,
        async () => ((await isDone()) ? undefined : `${age}${problem}`),
        isOld ? A_DELAY : advice,
      ),
    );
  }
}

async function healSoon(store: Store): Promise<void> {
  await store.runFor(500);
  store.heal();
}

async function hasOne(store: Store, node: string, key: string): Promise<boolean> {
  return (await kept(store, node, key)).values.includes('one');
}

export function askAgainAtAnyAge(subject: Subject<ConsistentHashing>): Promise<void> {
  const advice = 'Ask again by a timer until the answer has come, for gets as for puts.';
  return atBothAges(subject, { copies: 1, advice }, async (store, waitFor) => {
    const key = firstKeyOf('n2', store.nodes);
    store.partition(['n1'], ['n2']);
    const requests = [put(store, 'n1', key, 'one'), get(store, 'n1', key)];
    await healSoon(store);
    for (const asked of requests) {
      await waitFor(
        () => asked.answered,
        `n1 got a ${asked.request.kind} of ${key} during a cut of half a second. It reaches the owner n2 again, and has not answered`,
      );
    }
  });
}

export function handOverAtAnyAge(subject: Subject<ConsistentHashing>): Promise<void> {
  const advice =
    'Send a key again by a timer until its new owner has confirmed it, and then answer the leave (E4, E5).';
  return atBothAges(subject, { copies: 1, advice }, async (store, waitFor) => {
    const key = firstKeyOf('n2', store.nodes);
    await stored(store, 'n2', key, 'one');
    store.partition(['n1'], ['n2']);
    const leave = store.request('n2', { kind: 'leave' });
    await healSoon(store);
    await waitFor(
      () => leave.answered,
      `n2 had ${key}, and was asked to leave during a cut of half a second. It reaches n1 again, and has not answered`,
    );
  });
}

export function handOffAtAnyAge(subject: Subject<ConsistentHashing>): Promise<void> {
  const advice =
    'Stand in for a silent keeper, and send the hint again by a timer until that keeper has confirmed it (G1, G6).';
  return atBothAges(subject, { copies: 1, advice }, async (store, waitFor) => {
    const key = firstKeyOf('n2', store.nodes);
    store.partition(['n1'], ['n2']);
    const write = put(store, 'n1', key, 'one', { sloppy: true });
    await waitFor(
      () => write.answered,
      `n1 can stand in for the absent n2, and has not answered a sloppy write of ${key}`,
    );
    await healSoon(store);
    await waitFor(
      () => hasOne(store, 'n2', key),
      `n1 stood in for n2 when ${key} was written. n2 is back, and still lacks the value`,
    );
  });
}

export function compareAtAnyAge(subject: Subject<ConsistentHashing>): Promise<void> {
  const advice = 'Compare your versions with those of another member by a timer (G4).';
  return atBothAges(subject, { copies: 2, advice }, async (store, waitFor) => {
    store.partition(['n1'], ['n2']);
    await stored(store, 'n1', 'k1', 'one');
    await healSoon(store);
    await waitFor(
      () => hasOne(store, 'n2', 'k1'),
      'The keeper n2 missed a write of k1 during a cut of half a second, and no comparison has brought it the value',
    );
  });
}
