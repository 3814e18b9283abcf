// Part D: each question reaches another majority.

import type { LabTest } from '@netsplit/harness';
import { ROUND_TRIP_MS } from '../../given.ts';
import { done, expectValue, get, put } from '../clients.ts';
import { reachOnly, registers } from '../part-d.ts';
import { expectAnswer, storeOfD } from '../stores.ts';
import { example } from '../test-kinds.ts';

const { reading } = storeOfD;

/** By this time, the first question of a client has arrived, and its answers have not. */
const ASKED_MS = 7;

const anyKey = example({
  id: 'D24',
  title: 'a reader finds the later of two values, for any key and any number of writes',
  reading,
  guide:
    "Keep a number for each key, in a Map: a plain object has keys such as 'constructor' already. Compare numbers as numbers: sort() without a function puts 10 before 9.",
  run: async (subject) => {
    const cluster = registers(subject);
    for (const key of ['x', 'constructor']) {
      await expectValue(cluster, 'c2', key, '', 'nobody has written it');
      for (let count = 1; count <= (key === 'x' ? 12 : 1); count++) {
        const value = `v${count}`;
        reachOnly(cluster, 's1', 's2');
        await done(cluster, 'c1', put(key, value));
        reachOnly(cluster, 's2', 's3');
        await expectValue(
          cluster,
          'c2',
          key,
          value,
          `write ${count} of c1 brought it to s1 and s2`,
        );
      }
    }
    await expectValue(
      cluster,
      'c2',
      'X',
      '',
      'nobody has written it',
      () => 'A key may be any text, so x and X are two keys. Use each key as it is.',
    );
  },
});

const emptyBesideFull = example({
  id: 'D25',
  title: 'a reader writes back the first value of a key, and the empty text',
  reading,
  guide:
    'A reader may leave out the second question only if a majority has answered with the same number and writer. A server that has no value differs from one that has, and the empty text is a value like any other. What the reader knows of another key does not count.',
  run: async (subject) => {
    for (const [value, knowsAnotherKey] of [
      ['a', false],
      ['', false],
      ['a', true],
    ] as const) {
      const cluster = registers(subject, { clients: 3 });
      if (value === '') await done(cluster, 'c1', put('x', 'old'));
      if (knowsAnotherKey) {
        await done(cluster, 'c1', put('y', value));
        await done(cluster, 'c2', get('y'));
      }
      cluster.request('c1', put('x', value));
      await cluster.runFor(ASKED_MS);
      for (const server of ['s2', 's3']) cluster.cutOneWay('c1', server);
      await cluster.runFor(ROUND_TRIP_MS);
      cluster.cutOneWay('c2', 's3');
      cluster.cutOneWay('c3', 's1');
      if ((await done(cluster, 'c2', get('x'))) === value)
        await expectValue(cluster, 'c3', 'x', value, 'c2 has just read that, when only s1 had it');
    }
  },
});

const anotherMajority = example({
  id: 'D26',
  title: 'a server that answered the first question crashes, and another one takes the value',
  reading,
  guide:
    'Send the second question to all servers, not only to those that answered the first. Any majority will do.',
  run: async (subject) => {
    const cluster = registers(subject);
    reachOnly(cluster, 's1', 's2');
    const write = cluster.request('c1', put('x', 'a'));
    await cluster.runFor(ROUND_TRIP_MS / 2 + 1);
    cluster.crash('s1');
    cluster.heal();
    await expectAnswer(
      cluster,
      write,
      's1 answered the first question and crashed. c1 reaches s2 and s3, and still waits',
    );
    await expectValue(cluster, 'c2', 'x', 'a', 'c1 wrote it');
  },
});

export const changingMajorities: readonly LabTest[] = [anyKey, emptyBesideFull, anotherMajority];
