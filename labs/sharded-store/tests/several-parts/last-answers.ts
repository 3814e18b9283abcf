// Scenes in which a group may lose the last answer of a client, or replace it with an older one.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { type Command, serversOf, shardOf } from '../../given.ts';
import { doneWithLateCopy } from './late-copy.ts';
import { KEY, moveTo, NEIGHBOUR, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, done, expectValue, get, put } from '../store.ts';
import { told } from '../told.ts';

const reading = { work: 'lee-2015', section: 'retry rendezvous' };

/** Long enough for two commands of a client that retries after half a second. */
const LATE_MS = 1200;

export const twoLateCopies = labTest<ShardedStore>({
  id: 'B17',
  title: 'a late copy of an earlier command does not make the next copy look new',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'First make B8 pass. The stored number of a client may only grow. An old command must not replace it, even if that command is a get.',
  run: async (subject) => {
    for (const earlier of [get(KEY), put(NEIGHBOUR, '1')]) {
      const cluster = await storeWithShard(subject, ['g1']);
      await doneWithLateCopy(cluster, earlier, LATE_MS);
      await doneWithLateCopy(cluster, append(KEY, '2'), LATE_MS);
      await cluster.runFor(LATE_MS + 100);
      const why = `c1 was asked for ${told(earlier)}, and then appended 2 once. Afterwards a copy of each command arrived, in that order`;
      await expectValue(cluster, KEY, '12', why);
    }
  },
});

/** g2 performs an append of c1, and the commands of `then`. The shard comes back to g1, where the first try of the append arrives late. */
async function expectOnceAfterReturn(
  subject: Subject<ShardedStore>,
  then: readonly Command[],
): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  for (const server of serversOf('g1', cluster.nodes))
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['c1', server]] });
  const asked = cluster.request('c1', append(KEY, '2'));
  await moveTo(cluster, 'g2');
  await answerTo(cluster, asked);
  for (const command of then) await done(cluster, command);
  await moveTo(cluster, 'g1');
  cluster.heal();
  await cluster.runFor(100);
  const atNext = ['appended 2', ...then.map((command) => `was asked for ${told(command)}`)];
  const why = `c1 put 1 at g1. At g2, it ${atNext.join(' and ')}. Shard ${SHARD} came back to g1, and a late copy of the append arrived there`;
  await expectValue(cluster, KEY, '12', why);
}

/** g1 performs an append of c1, whose answer is lost. Before the retry, another shard brings an older answer to c1. */
async function expectOnceAfterOlderAnswer(subject: Subject<ShardedStore>): Promise<void> {
  const other = shardOf('b');
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  const servers = serversOf('g1', cluster.nodes);
  await moveTo(cluster, 'g2', other);
  await done(cluster, put('b', '1'));
  for (const server of servers) cluster.cutOneWay(server, 'c1');
  const asked = cluster.request('c1', append(KEY, '2'));
  await cluster.runFor(100);
  for (const server of servers) cluster.cutOneWay('c1', server);
  await moveTo(cluster, 'g1', other);
  cluster.heal();
  await answerTo(cluster, asked);
  const why = `c1 wrote to shard ${other} at g2. Then it appended 2 at g1, and the answer was lost. Shard ${other} moved to g1, and c1 repeated its append`;
  await expectValue(cluster, KEY, '12', why);
}

const newerAnswerStays = labTest<ShardedStore>({
  id: 'C37',
  title: 'a group keeps the newer of its own answer and the one that comes with a shard',
  reading,
  guide:
    'First make C4 pass. If a group has one table of answers for all its shards, compare each answer that comes with a shard with the one in the table. Keep the one with the higher number.',
  run: async (subject) => {
    await expectOnceAfterOlderAnswer(subject);
    await expectOnceAfterReturn(subject, []);
  },
});

const lastWasGet = labTest<ShardedStore>({
  id: 'C38',
  title: 'a write is not performed again after a get and a move',
  reading,
  guide:
    'First make C37 pass. If a get replaces the stored answer of its client, its number is all that marks the earlier writes as old. So send that answer with the shard, too.',
  run: (subject) => expectOnceAfterReturn(subject, [get(KEY)]),
});

export const movingAnswers: readonly LabTest[] = [newerAnswerStays, lastWasGet];
