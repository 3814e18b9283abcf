import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../contract.ts';
import { LONG_CUT_MS } from './backlog.ts';
import { answered, type Asked, firstKeyOf, get, put, type Store, storeOf } from './store.ts';
import { deed } from './unanswered.ts';

export const aStrictQuorumStaysStrict = labTest<ConsistentHashing>({
  id: 'F9',
  title: 'a strict quorum does not shrink after a long wait, or on a ring with few members',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide:
    'Answer a put when w keepers have it, and a get when r keepers have answered. Until then the request waits. Only a sloppy request may ask a member that is no keeper.',
  run: async (subject) => {
    await waitForTheKeeper(subject);
    await waitForMoreMembers(subject);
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
  for (const request of requests) await answered(store, request);
}

async function waitForMoreMembers(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 1, copies: 3 });
  const requests = [put(store, 'n1', 'k1', 'one', { w: 2 }), get(store, 'n1', 'k1', 2)];
  await store.runFor(300);
  expectNoQuorum(store, requests, 'is the only member, so k1 has one keeper');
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
