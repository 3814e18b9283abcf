import { labTest, type StallCause, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk, LONG_CUT_MS } from '../backlog.ts';
import { patientStoreOf, waitForMinutes } from '../long-outage.ts';
import { type Asked, EVENTUALLY_MS, firstKeyOf, get, put, type Store, storeOf } from '../store.ts';
import { deed, whyUnanswered } from '../causes/unanswered.ts';
import { countNoFormerKeeper } from './former-keepers.ts';

export const aStrictQuorumStaysStrict = labTest<ConsistentHashing>({
  id: 'F9',
  title:
    'a strict quorum counts no former keeper, and does not shrink after a long wait or on a small ring',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide:
    'Answer a put when w keepers have it, and a get when r keepers have answered. Until then the request waits. Only a sloppy request may ask a member that is no keeper.',
  run: async (subject) => {
    await waitForTheKeeper(subject);
    await waitForMoreMembers(subject);
    await countNoFormerKeeper(subject);
    await waitForTheSecondKeeper(subject);
  },
});

async function waitForTheKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  store.partition(['n1'], ['n2']);
  const requests = [put(store, 'n1', key, 'one'), get(store, 'n1', key)];
  await store.runFor(LONG_CUT_MS);
  expectNoQuorum(store, requests, `cannot reach n2, the only keeper of ${key}`);
  store.heal();
  await store.runUntil(() => requests.every(({ answered }) => answered), {
    withinMs: EVENTUALLY_MS,
    what: `n1 answers the put and the get of ${key} when it reaches n2 again`,
    cause: () => forgottenOne(requests) ?? whyUnanswered(store, requests),
  });
}

/** If one of the requests has an answer, the node does ask again, but not for the other. */
function forgottenOne(requests: readonly Asked[]): StallCause<ConsistentHashing> | undefined {
  const done = requests.find(({ answered }) => answered);
  const open = requests.find(({ answered }) => !answered);
  if (done === undefined || open === undefined) return undefined;
  return {
    sentence: `n1 has answered the ${done.request.kind}, and not the ${open.request.kind}`,
    at: done,
    advice:
      'Keep each waiting request under a number of its own: two requests may have the same key. Ask again for every one of them, for gets as for puts.',
  };
}

async function waitForMoreMembers(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 1, copies: 3 });
  const requests = [put(store, 'n1', 'k1', 'one', { w: 2 }), get(store, 'n1', 'k1', 2)];
  await store.runFor(300);
  expectNoQuorum(store, requests, 'is the only member, so k1 has one keeper');
}

/** A smaller quorum would end the wait, and so would n3 as a stand-in. */
async function waitForTheSecondKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await patientStoreOf(subject, { nodes: 3, copies: 2 });
  const key = keyWithWalk(['n1', 'n2', 'n3']);
  store.partition(['n1', 'n3'], ['n2']);
  const requests = [put(store, 'n1', key, 'one', { w: 2 }), get(store, 'n1', key, 2)];
  await waitForMinutes(store);
  expectNoQuorum(
    store,
    requests,
    `has been cut off for minutes from n2, the only other keeper of ${key}`,
  );
}

function expectNoQuorum(store: Store, requests: readonly Asked[], standing: string): void {
  for (const request of requests) {
    const kind = request.response?.kind;
    store.expect(
      kind !== 'stored' && kind !== 'found',
      `n1 ${standing}. It was asked to ${deed(request)}, and said ${kind} without a quorum`,
      request,
    );
  }
}
