// Part B: a client hears nobody for a long time.

import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { invariants } from '../rules.ts';
import { ANSWER_WITHIN_MS, ask, done, join, put, store } from '../store.ts';
import { expectQuickRetries } from './many-retries.ts';

const CUT_MS = 20_000;

const SHORT_CUT_MS = 100;

/** The plain key comes first, so a later failure is due to its key. */
const KEYS = [
  ['a', 'Ask again until the answer is there.'],
  [
    'a:b c/d|e,f;g#h=i.j-k_l',
    'The same scene has passed with the key a. A key may be any text: if it is a part of the name of a timer, split() cuts it apart.',
  ],
  [
    '',
    "The same scene has passed with the key a. The empty text is a key too, but `if (key)` takes '' for none.",
  ],
] as const;

async function retriesAnyKey(subject: Subject<ShardedStore>): Promise<void> {
  for (const [key, advice] of KEYS) {
    const cluster = store(subject, { groups: 1, clients: 1, invariants });
    await ask(cluster, join('g1'));
    await done(cluster, put('a', '1'));
    cluster.partition(
      ['c1'],
      cluster.nodes.filter((node) => node !== 'c1'),
    );
    const asked = cluster.request('c1', put(key, '2'));
    await cluster.runFor(SHORT_CUT_MS);
    cluster.heal();
    await cluster.runUntil(() => asked.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: `c1 answers its put of the key '${key}'`,
      cause: () => ({
        sentence: `c1 was cut off for the first ${SHORT_CUT_MS} ms of that command`,
        at: asked,
        advice,
      }),
    });
  }
}

export const lonelyClient = labTest<ShardedStore>({
  id: 'B20',
  title: 'a client that was cut off for long still gets its answer, and retries any key',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide: 'Ask again until the answer is there, with no limit on the tries.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 2, invariants });
    await ask(cluster, join('g1'));
    await done(cluster, put('a', '1'));
    const clients = cluster.nodesOf('client');
    const others = cluster.nodes.filter((node) => !clients.includes(node));
    cluster.partition(clients, others);
    const asked = cluster.request('c1', put('a', '2'));
    // c2 has had no command yet, so it still has to learn the configuration.
    const first = cluster.request('c2', put('b', '1'));
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await cluster.runUntil(() => asked.answered, {
      // A wait that doubles may by now be as long as the cut.
      withinMs: 2 * CUT_MS,
      what: `c1 answers its put, after it was cut off for ${CUT_MS} ms`,
    });
    await cluster.runUntil(() => first.answered, {
      withinMs: 2 * CUT_MS,
      what: `c2 answers its first command, after it was cut off for ${CUT_MS} ms`,
      cause: () => ({
        sentence: 'c1 knew the configuration before the cut, and has answered',
        at: first,
        advice: 'Ask the masters again until one of them answers, with no limit on the tries.',
      }),
    });
    await retriesAnyKey(subject);
    await expectQuickRetries(subject);
  },
});
