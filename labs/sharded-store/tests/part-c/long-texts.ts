// A scene of C29: a long key and a long value move, and so does the long answer to a write.

import type { Subject } from '@netsplit/harness';
import type { Done, ShardedStore } from '../../contract.ts';
import { type Command, serversOf, TICK_MS } from '../../given.ts';
import { whyUnanswered } from '../causes/stall.ts';
import { KEY, moveTo, storeWithShard } from '../one-shard.ts';
import { ANSWER_WITHIN_MS, answerTo, append, get, put, type Store } from '../store.ts';

/** The code of d is 100, so it does not change the shard of a key. */
const LONG_KEY = KEY + 'd'.repeat(1100);
const LONG_VALUE = 'v'.repeat(20_000);

/** Whether a failure is one of this scene. An explainer that quotes a command would fill pages with it. */
export function hasLongTexts(cluster: Store): boolean {
  return cluster.operations.some(({ request }) => 'key' in request && request.key === LONG_KEY);
}

/** Like `done`, but a failure does not quote the command. */
async function doneLong(cluster: Store, command: Command): Promise<string> {
  const asked = cluster.request('c1', command);
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c1 answers a ${command.kind} with a long ${command.key === LONG_KEY ? 'key' : 'value'}`,
    cause: () => whyUnanswered(cluster, asked),
  });
  return (asked.response as Done).result;
}

export async function expectLongTextsMove(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  await doneLong(cluster, put(LONG_KEY, '3'));
  await doneLong(cluster, put(KEY, LONG_VALUE));
  for (const server of serversOf('g1', cluster.nodes)) cluster.cutOneWay(server, 'c1');
  const repeated = cluster.request('c1', append(KEY, '2'));
  await cluster.runFor(4 * TICK_MS);
  await moveTo(cluster, 'g2');
  const answer = await answerTo(cluster, repeated, ': its shard has moved to g2');
  const value = await doneLong(cluster, get(KEY));
  const due = `${LONG_VALUE}2`;
  const story = `c1 put ${LONG_VALUE.length} characters, and appended one. The answer was lost, and the shard moved to g2`;
  cluster.expect(
    value === due,
    `${story}. Now the key has another value, of ${value.length} characters`,
    cluster.operations.at(-1),
    value === `${due}2`
      ? 'The append was performed twice. The last answer of a client moves with the shard, however long it is.'
      : 'A value may have any length, and moves whole. If you send it in pieces, join all of them in their order.',
  );
  cluster.expect(
    answer === due,
    `${story}. The key has the right value, but c1 answers the append with another one, of ${answer.length} characters`,
    repeated,
    'The last answer of a client moves whole, however long it is.',
  );
  const result = await doneLong(cluster, get(LONG_KEY));
  cluster.expect(
    result === '3',
    `c1 put 3 under a key of ${LONG_KEY.length} characters, and the shard moved to g2. Now c1 answers '${result.slice(0, 20)}' to a get of that key`,
    cluster.operations.at(-1),
    'A key may have any length, and moves whole.',
  );
}
