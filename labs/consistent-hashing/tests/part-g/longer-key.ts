import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { found, keepersOf, keysOf, listed, stored, storeOf } from '../store.ts';

/** A stand-in has hints of two keys, and one key begins with the other. */
export async function readBesideALongerKey(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const keys = keysOf('n2', store.nodes);
  const pairs = keys.flatMap((key) => ['0', '1', '2', '3'].map((digit) => [key, key + digit]));
  const pair = store.need(
    pairs.find(([, longer = '']) => keepersOf(store.nodes, 1, longer)[0] === 'n2'),
    'n2 owns no two keys of which one begins with the other',
  );
  store.partition(['n1'], ['n2']);
  for (const key of pair) await stored(store, 'n1', key, `of ${key}`, { sloppy: true });
  for (const key of pair) {
    const { values } = await found(store, 'n1', key, 1, true);
    store.expect(
      values.every((value) => value === `of ${key}`),
      `n1 has hints of ${pair.join(' and ')}. A sloppy read of ${key} found ${listed(values)}, which includes the value of the other key`,
      store.operations.at(-1),
      'One key may begin with another. Look a hint up by its whole key, and not with startsWith or includes.',
    );
  }
}
