// Scenes in which n3 hands a key to n2 and n4. n2 confirms first, and then its confirmation goes out of date.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { contains, replyTo } from '../causes/sent-values.ts';
import { type Asked, found, kept, put, type Store, stored, storeOf } from '../store.ts';
import { expectStillLeaving, WAIT_FOR_ALL } from './early-leave.ts';

const KEY = keyWithWalk(['n3', 'n2', 'n4', 'n1'], ['n2', 'n3', 'n4', 'n1']);

interface Handover {
  readonly store: Store;
  readonly leave: Asked;
  /** A write with this context replaces the value that is handed over. */
  readonly context: readonly string[];
}

export async function loseAKeeperThatConfirmed(subject: Subject<ConsistentHashing>): Promise<void> {
  const { store, leave } = await halfHandedOver(subject);
  connectOnly(store, 'n1', 'n2', 'n3');
  store.request('n2', { kind: 'leave' });
  await expectStillLeaving(store, leave, 1000, {
    key: KEY,
    story: `n3 was asked to leave, and had to hand ${KEY} to n2 and n4. Then n2 left, and n1 took its place. n4 was cut off all the time, and n3`,
    ifDeleted: () =>
      isAnsweredAfterN1(store, leave)
        ? `The confirmation of a former keeper does not count. ${WAIT_FOR_ALL}`
        : WAIT_FOR_ALL,
  });
}

/** Whether n1 could confirm the key before the answer. Only then are there as many confirmations as keepers. */
function isAnsweredAfterN1(store: Store, leave: Asked): boolean {
  const [arrival] = store.delivered(
    ({ node, from, message }) =>
      node === 'n1' && from === 'n3' && contains(message, { key: KEY, value: 'one' }),
  );
  const reply = arrival && replyTo(store, arrival);
  return reply !== undefined && reply.atMs <= (leave.answeredAtMs ?? -1);
}

export async function writeAfterAConfirmation(subject: Subject<ConsistentHashing>): Promise<void> {
  await writeToTheLeaver(await halfHandedOver(subject), [], 'the value "two"');
  const again = await halfHandedOver(subject);
  await writeToTheLeaver(again, again.context, 'the value "two", which replaced "one"');
}

async function writeToTheLeaver(
  { store, leave }: Handover,
  context: readonly string[],
  told: string,
): Promise<void> {
  // n1 does not hear of the leave, so it sends its write to n3.
  const { nowMs: atMs } = store;
  store.inject({ kind: 'rule', atMs, to: 'n1', message: 'gossip', verdict: 'drop', forMs: 200 });
  connectOnly(store, 'n1', 'n3');
  put(store, 'n1', KEY, 'two', { context });
  await store.runFor(200);
  // A former keeper need not take the write.
  if (!(await kept(store, 'n3', KEY)).values.includes('two')) return;
  connectOnly(store, 'n3', 'n4');
  await expectStillLeaving(store, leave, 500, {
    key: KEY,
    story: `n3 was asked to leave, and had to hand ${KEY} to n2 and n4. Then it took ${told}. It has not reached n2 since, and`,
    ifDeleted: () =>
      'A confirmation covers only the versions that were sent. When you take a write during a handover, all keepers have to confirm the key again.',
  });
}

async function halfHandedOver(subject: Subject<ConsistentHashing>): Promise<Handover> {
  const store = await storeOf(subject, { nodes: 4, copies: 2 });
  await stored(store, 'n3', KEY, 'one', { w: 2 });
  const { context } = await found(store, 'n3', KEY, 2);
  connectOnly(store, 'n2', 'n3');
  const leave = store.request('n3', { kind: 'leave' });
  await expectStillLeaving(store, leave, 1000, {
    key: KEY,
    story: `n3 was asked to leave, and had to hand ${KEY} to n2 and n4. n4 was cut off, and n3`,
  });
  return { store, leave, context };
}

/** These nodes reach each other, and every other node is alone. */
function connectOnly(store: Store, ...nodes: string[]): void {
  store.heal();
  store.partition(
    nodes,
    ...store.nodes.filter((node) => !nodes.includes(node)).map((node) => [node]),
  );
}
