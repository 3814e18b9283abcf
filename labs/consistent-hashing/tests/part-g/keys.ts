import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { KEEP_KEYS_WHOLE } from '../punctuated-key.ts';
import {
  allIn,
  expectKept,
  keepersOf,
  kept,
  listed,
  stored,
  type Store,
  storeOf,
} from '../store.ts';
import { expectReached, KEYS } from './unusual-keys.ts';

export const aHintKeepsItsKey = labTest<ConsistentHashing>({
  id: 'G10',
  title: 'a hint reaches its keeper under its own key, whatever text the key is',
  reading: { work: 'decandia-2007', section: '4.6 Handling Failures: Hinted Handoff' },
  guide: `First make G1 and G6 pass. ${KEEP_KEYS_WHOLE}`,
  run: deliverHints,
});

async function deliverHints(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const keeperOf = (key: string): string => keepersOf(store.nodes, 1, key)[0] ?? '';
  store.partition(['n1'], ['n2']);
  for (const [key, advice] of KEYS) {
    const standIn = keeperOf(key) === 'n1' ? 'n2' : 'n1';
    await stored(store, standIn, key, 'one', { sloppy: true });
    store.expect(
      allIn(await kept(store, standIn, key)).includes('one'),
      `${standIn} stood in for the keeper of "${key}" and said stored, but has no hint under that key`,
      store.operations.at(-1),
      advice,
    );
  }
  for (const node of store.nodes) await expectNoHintOfOtherKeys(store, node);
  // The cut has to drop the copies of the last write that are under way.
  await store.runFor(500);
  store.heal();
  for (const [key, advice] of KEYS) {
    await expectReached(store, keeperOf(key), key, `First make G1 and G6 pass. ${advice}`);
    await expectKept(store, store.nodes, 1, new Map([[key, ['one']]]), advice);
  }
}

async function expectNoHintOfOtherKeys(store: Store, node: string): Promise<void> {
  const hinted = Object.values((await kept(store, node, 'unwritten')).hints).flat();
  store.expect(
    hinted.length === 0,
    `nobody wrote the key "unwritten", but a look for it at ${node} lists the hint ${listed(hinted.slice(0, 1))}`,
    store.operations.at(-1),
    'A look asks for one key. In `hints`, list only the values that you hold under that key.',
  );
}
