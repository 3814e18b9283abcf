// Scenes in which the stored answer of c1 seems useless when its shard moves.

import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { serversOf, shardOf } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { KEY, moveTo, NEIGHBOUR, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, ask, done, expectValue, move, put, type Store } from '../store.ts';

/** More than a table of 128 answers holds. */
const CROWD = 130;
const AT_ONCE = 10;
/** A group may send the answers one by one. */
const CROWD_MOVED_WITHIN_MS = 60_000;

/** g2 performs an append of c1. The network holds the first try, which went to g1. */
async function storeWithHeldAppend(subject: Subject<ShardedStore>, clients = 2): Promise<Store> {
  const cluster = await storeWithShard(subject, ['g1', 'g2'], clients);
  for (const server of serversOf('g1', cluster.nodes))
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['c1', server]] });
  const asked = cluster.request('c1', append(KEY, '2'));
  await moveTo(cluster, 'g2');
  await answerTo(cluster, asked);
  return cluster;
}

async function expectCopyIgnored(
  cluster: Store,
  value: string,
  meanwhile: string,
  advice?: string,
): Promise<void> {
  await moveTo(cluster, 'g1');
  cluster.heal();
  await cluster.runFor(100);
  const why = `c1 put 1 at g1, and appended 2 at g2. ${meanwhile}. Shard ${SHARD} came back to g1, and a late copy of the append arrived there`;
  await expectValue(cluster, KEY, value, why, 'c2', () => advice);
}

async function expectAnswerAmongMany(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithHeldAppend(subject, CROWD + 1);
  for (let made = 0; made < CROWD; made += AT_ONCE) {
    const others = Array.from({ length: AT_ONCE }, (_, at) =>
      cluster.request(`c${made + at + 2}`, put(NEIGHBOUR, '1')),
    );
    for (const other of others) await answerTo(cluster, other);
  }
  const story = `${CROWD} other clients wrote to the shard`;
  await arrival(cluster, await ask(cluster, move(SHARD, 'g1')), story, CROWD_MOVED_WITHIN_MS);
  await expectCopyIgnored(
    cluster,
    '12',
    `Then ${story}`,
    'First make B15 pass. The answers of all clients move with the shard, however many there are. Look for a limit on the answers that the old group sends, or that the new group takes over.',
  );
}

export const prunedAnswers = labTest<ShardedStore>({
  id: 'C43',
  title:
    'an answer moves although its client has gone on to another shard, or all values are empty',
  reading: { work: 'lee-2015', section: 'retry rendezvous' },
  guide:
    'First make C37 pass. A client that has its answer sends no retry, but the network may still have a copy. So the old group sends the number of each client with the shard, and the new group keeps it.',
  run: async (subject) => {
    const other = shardOf('b');
    for (const group of ['g1', 'g2']) {
      const cluster = await storeWithHeldAppend(subject);
      await moveTo(cluster, 'g2', other);
      await done(cluster, put('b', '3'));
      await moveTo(cluster, group, other);
      const fate = group === 'g1' ? 'moved to g1' : 'stayed at g2';
      await expectCopyIgnored(cluster, '12', `Then it wrote to shard ${other}, which ${fate}`);
    }
    const cluster = await storeWithHeldAppend(subject);
    await done(cluster, put(KEY, ''));
    await expectCopyIgnored(cluster, '', 'Then it put the empty text');
    await expectAnswerAmongMany(subject);
  },
});
