import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { LONG_CUT_MS, manyKeysOf, oneUnderEach } from '../backlog.ts';
import { answered, expectKept, expectRefused, firstKeyOf, get, kept, put } from '../store.ts';
import { type Asked, EVENTUALLY_MS, type Store, stored, storeOf } from '../store.ts';

export const nobodyGivesUp = labTest<ConsistentHashing>({
  id: 'E10',
  title: 'requests and a handover outlast a long partition, and many requests may wait at once',
  reading: { work: 'decandia-2007', section: '4.8.1 Ring Membership' },
  guide:
    'A member that cannot be reached is still a member. Keep every request and every handover, and send it again until it is answered. Set no limit on the tries, or on how many wait.',
  run: async (subject) => {
    await outlastALongCut(subject);
    await waitInNumbers(subject);
  },
});

async function outlastALongCut(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const [handed = '', waiting = ''] = manyKeysOf('n2', store.nodes, 2);
  await stored(store, 'n2', handed, 'one');
  store.partition(['n1'], ['n2']);
  const write = put(store, 'n1', waiting, 'one');
  const leave = store.request('n2', { kind: 'leave' });
  if (!(await kept(store, 'n2', handed)).members.includes('n2')) {
    await expectLeaverRefuses(store, get(store, 'n2', handed));
    await expectLeaverRefuses(store, put(store, 'n2', firstKeyOf('n1', store.nodes), 'one'));
  }
  await store.runFor(LONG_CUT_MS);
  store.heal();
  await answered(store, write);
  await answered(store, leave);
  await expectKept(store, ['n1'], 1, oneUnderEach([handed, waiting]));
}

async function expectLeaverRefuses(store: Store, request: Asked): Promise<void> {
  await store.runUntil(() => request.answered, {
    withinMs: EVENTUALLY_MS,
    what: 'n2 refuses a request while it leaves',
    cause: () => ({
      sentence:
        'It still hands a key over, but it is no member any more. So it refuses puts and gets',
      at: request,
    }),
  });
  await expectRefused(store, request, 'is no member any more');
}

async function waitInNumbers(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const keys = manyKeysOf('n2', store.nodes, 70);
  store.partition(['n1'], ['n2']);
  const writes = keys.map((key) => put(store, 'n1', key, 'one'));
  await store.runFor(1);
  store.heal();
  await answered(store, ...writes);
  await expectKept(store, store.nodes, 1, oneUnderEach(keys));
}
