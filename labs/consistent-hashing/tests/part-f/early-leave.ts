// Fails a node that answers its leave while a keeper lacks one of its keys.

import { contains } from '../causes/sent-values.ts';
import { type Asked, EVENTUALLY_MS, kept, type Store } from '../store.ts';

export const WAIT_FOR_ALL =
  'Delete a key only when each of its present keepers has confirmed it, however long that takes.';

const ANSWER_LAST = 'Answer a leave only when you have no key left.';

export interface OpenHandover {
  readonly key: string;
  /** The steps of the scene, in words. The failure adds the answer to it. */
  readonly story: string;
  /** For a node that said done and has deleted the key. */
  readonly ifDeleted?: () => string;
  /** For a node that said done and still has the key. */
  readonly ifKept?: string;
}

/** Runs the cluster for `forMs`, and fails the test as soon as the leave is answered. */
export async function expectStillLeaving(
  store: Store,
  leave: Asked,
  forMs: number,
  { key, story, ifDeleted = () => WAIT_FOR_ALL, ifKept = ANSWER_LAST }: OpenHandover,
): Promise<void> {
  const end = store.request(leave.node, { kind: 'look', key }, { atMs: store.nowMs + forMs });
  await store.runUntil(() => leave.answered || end.answered, {
    withinMs: forMs + EVENTUALLY_MS,
    what: `${leave.node} answers a look during its leave`,
  });
  if (!leave.answered) return;
  const { node, response, answeredAtMs = 0 } = leave;
  const sentence = `${story} said ${response?.kind}`;
  store.expect(
    response?.kind === 'done',
    sentence,
    leave,
    'A leave waits for its handovers, also when the members change. Refuse it only at the founder, at a node that is no member when it is asked, or when the node joins again.',
  );
  // This look follows the answer at once: a member that has not heard of the leave may send the key back.
  const { values } = await kept(store, node, key);
  store.expect(values.length > 0, `${sentence}. It has deleted ${key}`, leave, ifDeleted());
  const returns = store.delivered(
    (act) =>
      act.node === node &&
      act.atMs >= answeredAtMs &&
      values.some((value) => contains(act.message, { key, value })),
  );
  store.expect(returns.length > 0, `${sentence}. It still has ${key}`, leave, ifKept);
  store.expect(false, sentence, leave, `${WAIT_FOR_ALL} ${ANSWER_LAST}`);
}
