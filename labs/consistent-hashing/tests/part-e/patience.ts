import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { LONG_CUT_MS, manyKeysOf, oneUnderEach } from '../backlog.ts';
import { answered, expectKept, firstKeyOf, get, kept, put } from '../store.ts';
import { stored, storeOf } from '../store.ts';
import { expectOutsiderRefuses } from './refusal.ts';

const LEAVING = 'still hands a key over, but is no member any more';

export const nobodyGivesUp = labTest<ConsistentHashing>({
  id: 'E10',
  title: 'requests and a handover outlast a long partition, and many requests may wait at once',
  reading: { work: 'decandia-2007', section: '4.8.1 Ring Membership' },
  guide:
    'A member that cannot be reached is still a member. Keep every request and every handover, and send it again until it is answered. Set no limit on the tries, or on how many wait.',
  run: async (subject) => {
    await outlastALongCut(subject);
    await outlastACutWithoutALeave(subject);
    await waitInNumbers(subject);
  },
});

async function outlastALongCut(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const [handed = '', waiting = ''] = manyKeysOf('n2', store.nodes, 2);
  await stored(store, 'n2', handed, 'one');
  store.partition(['n1'], ['n2']);
  const write = put(store, 'n1', waiting, 'one');
  const read = get(store, 'n1', waiting);
  const leave = store.request('n2', { kind: 'leave' });
  if (!(await kept(store, 'n2', handed)).members.includes('n2')) {
    await expectOutsiderRefuses(store, get(store, 'n2', handed), LEAVING);
    await expectOutsiderRefuses(
      store,
      put(store, 'n2', firstKeyOf('n1', store.nodes), 'one'),
      LEAVING,
    );
    await expectOutsiderRefuses(store, store.request('n2', { kind: 'leave' }), LEAVING);
  }
  await store.runFor(LONG_CUT_MS);
  store.heal();
  await answered(store, write);
  await answered(store, read);
  await answered(store, leave);
  await expectKept(store, ['n1'], 1, oneUnderEach([handed, waiting]));
}

/** A member that has given up may ask again when it hears of a leave. Here only its timer can make it ask. */
async function outlastACutWithoutALeave(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const [written = '', read = ''] = manyKeysOf('n2', store.nodes, 2);
  store.partition(['n1'], ['n2']);
  const requests = [put(store, 'n1', written, 'one'), get(store, 'n1', read)];
  await store.runFor(LONG_CUT_MS);
  store.heal();
  for (const request of requests) await answered(store, request);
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
