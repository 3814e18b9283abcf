import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { allIn, expectKept, keepersOf, kept, stored, storeOf } from '../store.ts';

/** The first has the characters with which programs join a keeper and a key. */
const KEYS = ['cart:1 a/b|c,d;e#f@g-h_i.j', 'constructor', ''];

export const aHintKeepsItsKey = labTest<ConsistentHashing>({
  id: 'G10',
  title: 'a hint reaches its keeper under its own key, whatever text the key is',
  reading: { work: 'decandia-2007', section: '4.6 Handling Failures: Hinted Handoff' },
  guide:
    'First make G1 and G6 pass. A key may be any text. If you join keeper and key into one text, do not split it to get them back: store both with the hint, or use a Map of Maps.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 2, copies: 1 });
    store.partition(['n1'], ['n2']);
    for (const key of KEYS) {
      const standIn = keepersOf(store.nodes, 1, key)[0] === 'n1' ? 'n2' : 'n1';
      await stored(store, standIn, key, 'one', { sloppy: true });
      store.expect(
        allIn(await kept(store, standIn, key)).includes('one'),
        `${standIn} stood in for the keeper of ${JSON.stringify(key)} and said stored, but has no hint under that key`,
        store.operations.at(-1),
      );
    }
    store.heal();
    await expectKept(store, store.nodes, 1, new Map(KEYS.map((key) => [key, ['one']])));
  },
});
