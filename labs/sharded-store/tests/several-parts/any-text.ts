// Scenes with keys and values that an object or a separator would mistake for something else.

import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { KEY, storeWithShard } from '../one-shard.ts';
import { expectLongTextsMove } from '../part-c/long-texts.ts';
import { invariants } from '../rules.ts';
import { ask, done, expectValue, join, leave, put, settled, store } from '../store.ts';

const reading = { work: 'chang-2006', section: '5.3 Tablet Serving' };

const PUNCTUATION = 'x=1, y:2;"|/ z';

/** Two pairs of keys. Those of a pair have the same shard, and differ only in their capitals or spaces. */
const TWINS = ['aB', 'Ab', ' aB', 'aB '];

export const unusualKeys = labTest<ShardedStore>({
  id: 'B14',
  title: 'a key may be named constructor, and a value may be empty',
  reading,
  guide:
    "Keep the values in a Map and use perform: a plain object has a 'constructor' already. The empty text is a value like any other, in a put and in an answer.",
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1']);
    await expectValue(cluster, 'constructor', '', 'nobody has written to it');
    await done(cluster, put(KEY, ''));
    await expectValue(cluster, KEY, '', 'c1 put 1, and then the empty text');
    for (const key of TWINS) await done(cluster, put(key, `${key}!`));
    for (const key of TWINS) {
      const advice = 'Keys and values are any text. Capitals and spaces count, so change neither.';
      await expectValue(cluster, key, `${key}!`, 'c1 wrote it', 'c1', () => advice);
    }
  },
});

export const unusualKeysMove = labTest<ShardedStore>({
  id: 'C29',
  title: 'keys and values of any text move unchanged',
  reading,
  guide:
    "Send the data of a shard as a list of pairs: [...store]. A key may be 'constructor', which a plain object has already. Keys and values may contain any separator.",
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 1, invariants });
    const values = new Map([
      ['constructor', '1'],
      ['', '2'],
      [PUNCTUATION, '3'],
      [KEY, PUNCTUATION],
    ]);
    await ask(cluster, join('g1'));
    for (const [key, value] of values) await done(cluster, put(key, value));
    await ask(cluster, join('g2'));
    await settled(cluster, await ask(cluster, leave('g1')));
    for (const [key, value] of values)
      await expectValue(
        cluster,
        key,
        value,
        `c1 wrote the key '${key}', and its shard moved to g2`,
      );
    await expectLongTextsMove(subject);
  },
});
