// Scenes in which a client repeats a command whose answer was lost.

import type { Operation, Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { type Command, MASTERS, serversOf, TICK_MS } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { KEY, moveTo, NEIGHBOUR, SHARD, storeWithShard } from '../one-shard.ts';
import {
  answerTo,
  append,
  ask,
  done,
  get,
  join,
  move,
  put,
  settled,
  start,
  stop,
  type Store,
} from '../store.ts';
import {
  AFTER_LONG_WAIT_MS,
  lastingShard,
  lastingStore,
  longWait,
  resultAtLast,
} from './long-wait.ts';

const WRITES = 150;
/** More than a table of 128 answers holds. */
const CROWD = 130;
const AT_ONCE = 10;
/** An even number, so that the shard ends at g1. */
const MOVES = 12;

/** Lets g1 perform a command of c1, loses the answer, and then cuts c1 off. */
async function withLostAnswer(cluster: Store, command: Command): Promise<Operation<ShardedStore>> {
  for (const server of serversOf('g1', cluster.nodes)) cluster.cutOneWay(server, 'c1');
  const asked = cluster.request('c1', command);
  await cluster.runFor(4 * TICK_MS);
  cluster.partition(
    ['c1'],
    cluster.nodes.filter((node) => node !== 'c1'),
  );
  return asked;
}

/** c1 repeats a get. If `next` names a group, the shard moves there first. */
export async function expectRepeatedGet(
  subject: Subject<ShardedStore>,
  next?: string,
): Promise<void> {
  const cluster = await storeWithShard(subject, next === undefined ? ['g1'] : ['g1', next]);
  const asked = await withLostAnswer(cluster, get(KEY));
  if (next !== undefined) await moveTo(cluster, next);
  cluster.heal();
  const result = await answerTo(cluster, asked, ': the first answer was lost');
  cluster.expect(
    result === '1',
    `the answer of g1 to get ${KEY} was lost. c1 repeated the get at ${next ?? 'g1'}, and answers '${result}'. The key held '1' all the time`,
    asked,
    'A repeated get needs a result, too. Keep its result wherever you keep its number, or read the key again.',
  );
}

export async function expectOnceAfterManyWrites(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await lastingShard(subject, ['g1']);
  const asked = await withLostAnswer(cluster, append(KEY, '2'));
  for (let made = 0; made < WRITES; made++)
    await done(cluster, put(NEIGHBOUR, `${made}`), { client: 'c2' });
  await waitWithoutMasters(cluster);
  // A server may drop old answers only when it performs a command.
  await done(cluster, put(NEIGHBOUR, 'last'), { client: 'c2' });
  await expectOnce(cluster, asked, `for minutes, and c2 wrote to the shard over ${WRITES} times`);
}

export async function expectOnceAfterManyClients(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = lastingStore(subject, 1, CROWD + 1);
  await settled(cluster, await ask(cluster, join('g1')));
  await done(cluster, put(KEY, '1'));
  const asked = await withLostAnswer(cluster, append(KEY, '2'));
  for (let made = 0; made < CROWD; made += AT_ONCE) {
    const others = Array.from({ length: AT_ONCE }, (_, at) =>
      cluster.request(`c${made + at + 2}`, put(NEIGHBOUR, '1')),
    );
    for (const other of others) await answerTo(cluster, other);
  }
  await expectOnce(cluster, asked, `while ${CROWD} other clients wrote to the shard`);
}

export async function expectOnceAfterManyMoves(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await lastingShard(subject, ['g1', 'g2']);
  const asked = await withLostAnswer(cluster, append(KEY, '2'));
  for (let made = 0; made < MOVES; made++) await moveTo(cluster, made % 2 === 0 ? 'g2' : 'g1');
  await waitWithoutMasters(cluster);
  const moved = await ask(cluster, move(SHARD, 'g2'));
  await arrival(
    cluster,
    moved,
    'the groups had no work for minutes before this change',
    AFTER_LONG_WAIT_MS,
  );
  await expectOnce(cluster, asked, `for minutes, and the shard moved ${MOVES + 1} times`);
}

/** Saves the events of the masters. */
async function waitWithoutMasters(cluster: Store): Promise<void> {
  stop(cluster, MASTERS);
  await longWait(cluster);
  start(cluster, MASTERS);
  // A request at the very moment of the restart would be lost.
  await cluster.runFor(TICK_MS);
}

async function expectOnce(
  cluster: Store,
  asked: Operation<ShardedStore>,
  meanwhile: string,
): Promise<void> {
  cluster.heal();
  const story = `c1 put 1 and appended 2, and the last answer was lost. c1 was cut off ${meanwhile}`;
  const result = await resultAtLast(cluster, asked, story);
  cluster.expect(
    result === '12',
    `${story}. Then c1 repeated its append and answers '${result}', but '12' is right`,
    asked,
    'The last answer of a client stays with its shard: it expires after no time, and after no number of commands, clients or configurations. And a client keeps the number of its command, however often it tries.',
  );
}
