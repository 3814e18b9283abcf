// Scenes in which a value meets the write that has replaced it. Either may reach the keeper first.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { contains } from '../causes/sent-values.ts';
import { type Asked, EVENTUALLY_MS, eventually, found, kept } from '../store.ts';
import { listed, put, type Store, stored, storeOf } from '../store.ts';
import { WAIT_FOR_ALL } from './early-leave.ts';
import { expectHandoverEnds } from './open-leave.ts';

const CONFIRM_IT =
  'Confirm a version also if reconcile drops it because you have the write that replaced it. Its sender waits until you do.';

const REPLACING = { key: 'k1', value: 'two' };

interface Scene {
  readonly store: Store;
  readonly leave: Asked;
  /** The values of the writer before the leave. */
  readonly written: readonly string[];
  readonly hasLeftInTheCut: boolean;
}

/** n2 gets "two" first, and then a retry of the write that "two" has replaced. */
export async function deliverAReplacedWrite(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  store.cutOneWay('n1', 'n2');
  const first = put(store, 'n1', 'k1', 'one', { w: 2 });
  await store.runFor(100);
  const { values, context } = await found(store, 'n1', 'k1');
  // A read need not find a write that is not acknowledged yet.
  if (!values.includes('one')) return;
  await stored(store, 'n2', 'k1', 'two', { context });
  store.heal();
  const story =
    'A client read "one" at n1, and replaced it with "two" at n2. Only then could the write of "one" reach n2';
  await store.runUntil(() => first.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'n1 is asked to write one under k1 (w = 2), and answers',
    cause: () => ({ sentence: story, at: first, advice: `First make F3 pass. ${CONFIRM_IT}` }),
  });
  // The cut keeps the comparisons of part G from mending the copy.
  store.partition(['n1'], ['n2']);
  await eventually(
    store,
    async () => {
      const own = (await kept(store, 'n2', 'k1')).values;
      return String(own) === 'two'
        ? undefined
        : `${story}. Now n2 has ${listed(own)} instead of "two"`;
    },
    'The version that arrives may be the one that is replaced. Look at the pasts of both sides: reconcile([...own, ...arrived]) does that.',
  );
}

/** n1 misses the write that replaces its value, and gets that write from the handover of n2. */
export async function replaceACopyByAHandover(subject: Subject<ConsistentHashing>): Promise<void> {
  const scene = await leaveAfterAWriteAt(subject, 'n2');
  const { store, leave } = scene;
  const story = 'n1 was cut off when a client replaced "one" under k1 with "two"';
  await expectHandoverEnds(store, leave, {
    ...REPLACING,
    keepers: ['n1'],
    story: `${story}. The cut lasted for more than two seconds of the leave`,
    advice:
      'A keeper confirms a handover also if that replaces its own value. The leaving node takes the confirmation however late it comes.',
  });
  const { values } = await kept(store, 'n1', 'k1');
  store.expect(
    String(values) === 'two',
    `${story}. Then n2, the only other keeper, left and said ${leave.response?.kind}. Now n1 has ${listed(values)} instead of "two"`,
    store.operations.at(-1),
    whyNotReplaced(scene, values),
  );
}

/** @param values those of n1 after the leave */
function whyNotReplaced(
  { store, written, hasLeftInTheCut }: Scene,
  values: readonly string[],
): string | undefined {
  if (String(written) !== 'two') {
    return `First make F2 pass. n2 had ${listed(written)} before it left, so the handover is not the cause. A write has the client's context as its past, and a keeper stores reconcile([...own, ...arrived]).`;
  }
  if (values.includes('two')) {
    return 'The handover has arrived, but has replaced nothing. Send each version with its past, and let the keeper store reconcile([...own, ...arrived]).';
  }
  if (hasLeftInTheCut) {
    return `n2 answered before it could reach n1. ${WAIT_FOR_ALL} A keeper that kept the key before has to confirm it, too: it may have missed a write.`;
  }
  const [arrival] = store.delivered(
    ({ node, message }) => node === 'n1' && contains(message, REPLACING),
  );
  return (
    arrival &&
    `n1 got "two" in #${arrival.event}, and does not have it. A keeper reconciles a handover with its own copy, also if it has the key already.`
  );
}

/** n2 misses the write that replaces its value, and hands the old value over. */
export async function handOverAReplacedValue(subject: Subject<ConsistentHashing>): Promise<void> {
  const { store, leave, written } = await leaveAfterAWriteAt(subject, 'n1');
  await store.runUntil(() => leave.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'n2 is asked to leave, and answers',
    cause: () => ({
      sentence:
        'n2 was cut off when a client replaced "one" under k1 with "two" at n1. So n2 has to hand n1 a value that is replaced there',
      at: leave,
      advice: CONFIRM_IT,
    }),
  });
  const { values } = await kept(store, 'n1', 'k1');
  store.expect(
    !written.includes('two') || values.includes('two'),
    `n2 was cut off when a client replaced "one" under k1 with "two" at n1. Then n2 left, and handed its copy to n1. Now n1 has ${listed(values)}, and has lost "two"`,
    store.operations.at(-1),
    'A handover may be older than the copy of its keeper, so it must not overwrite that copy. The keeper stores reconcile([...own, ...arrived]), as it does for a write.',
  );
}

/** Two keepers have "one". During a cut, `writer` replaces it with "two", and n2 is asked to leave. Then the cut ends. */
async function leaveAfterAWriteAt(
  subject: Subject<ConsistentHashing>,
  writer: NodeId,
): Promise<Scene> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  await stored(store, writer, 'k1', 'one', { w: 2 });
  const { context } = await found(store, writer, 'k1', 2);
  store.partition(['n1'], ['n2']);
  await stored(store, writer, 'k1', 'two', { context });
  const { values: written } = await kept(store, writer, 'k1');
  const leave = store.request('n2', { kind: 'leave' });
  // A member may go on sending a write for a while after its answer, which hides a faulty handover.
  await store.runFor(2330);
  store.heal();
  return { store, leave, written, hasLeftInTheCut: leave.answered };
}
