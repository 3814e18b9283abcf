import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk, oneUnderEach } from '../backlog.ts';
import { answered, expectKept, stored, storeOf } from '../store.ts';

/** n2 owns this key until n4 joins. */
const KEY = keyWithWalk(['n4', 'n2', 'n1', 'n3'], ['n4', 'n2', 'n3', 'n1']);

export const aMemberReplacesAnother = labTest<ConsistentHashing>({
  id: 'E14',
  title: 'a member hands its key over when it learns of a leave and a join at once',
  reading: { work: 'decandia-2007', section: '4.8.1 Ring Membership' },
  guide:
    'First make E3 and E4 pass. One call of onMembers may stand for several changes, which leave the number of members as it was. Build the ring anew in each call.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 4, members: 3, copies: 1 });
    await stored(store, 'n2', KEY, 'one');
    store.partition(['n2'], ['n1', 'n3', 'n4']);
    store.request('n3', { kind: 'leave' });
    await answered(store, store.request('n4', { kind: 'join', copies: 1 }));
    await store.runFor(2000);
    store.heal();
    await expectKept(store, ['n1', 'n2', 'n4'], 1, oneUnderEach([KEY]));
  },
});
