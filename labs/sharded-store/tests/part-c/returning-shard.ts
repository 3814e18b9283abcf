// A shard comes back to g1 by way of g3, while g1 may still keep its copy for g2.

import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { cutGroups, KEY, moveTo, NEIGHBOUR, SHARD, storeWithShard } from '../one-shard.ts';
import {
  answerTo,
  append,
  ask,
  done,
  expectValue,
  get,
  move,
  MOVED_WITHIN_MS,
  put,
  type Store,
} from '../store.ts';

const GROUPS = ['g1', 'g2', 'g3'];
const RETURN = 'While g1 and g2 were cut apart, the shard was moved to g3 and back to g1';

async function moveUnconfirmed(cluster: Store): Promise<void> {
  await moveTo(cluster, 'g2');
  cutGroups(cluster, 'g1', 'g2');
  cutGroups(cluster, 'g2', 'g1');
}

/** A group may put off the next configuration until it has its confirmation, so these moves need not end yet. */
async function moveBack(cluster: Store): ReturnType<typeof ask> {
  await ask(cluster, move(SHARD, 'g3'));
  const back = await ask(cluster, move(SHARD, 'g1'));
  await cluster.runFor(500);
  return back;
}

async function expectNewValue(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, GROUPS);
  await done(cluster, get(KEY));
  await moveUnconfirmed(cluster);
  await done(cluster, put(KEY, ''));
  const back = await moveBack(cluster);
  const asked = cluster.request('c1', get(KEY));
  await cluster.runFor(300);
  cluster.heal();
  const story = `c1 put and read 1 at g1. Shard ${SHARD} moved to g2, where c1 put the empty text. ${RETURN}`;
  await arrival(cluster, back, story, 2 * MOVED_WITHIN_MS);
  const result = await answerTo(cluster, asked, `: ${story}`);
  cluster.expect(
    result === '',
    `c1 answers '${result}' to get ${KEY}, and '' is right: ${story}`,
    asked,
    'The data that come with a shard replace all that the group remembers of its keys, in an old copy or in a cache. An empty value replaces the old one, too.',
  );
}

async function expectNewAnswer(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, GROUPS, 2);
  const isolateClient = (): void => {
    for (const server of cluster.nodesOf('server')) cluster.cutOneWay('c1', server);
  };
  await moveUnconfirmed(cluster);
  // With this command, c1 learns of the move.
  await done(cluster, put(NEIGHBOUR, '1'));
  for (const server of cluster.nodesOf('server')) cluster.cutOneWay(server, 'c1');
  const asked = cluster.request('c1', append(KEY, '2'));
  await cluster.runFor(100);
  isolateClient();
  const back = await moveBack(cluster);
  cluster.heal();
  isolateClient();
  const story = `c1 put 1 at g1. Shard ${SHARD} moved to g2, where c1 appended 2 and got no answer. ${RETURN}`;
  await arrival(cluster, back, story, 2 * MOVED_WITHIN_MS);
  await cluster.runFor(200);
  cluster.heal();
  const why = `${story}. Then g2 reached g1 again, and later c1 could repeat its append`;
  await answerTo(cluster, asked, `: ${why}`);
  await expectValue(cluster, KEY, '12', why, 'c2');
}

export const returningShard = labTest<ShardedStore>({
  id: 'C42',
  title: 'a shard that comes back is not mixed up with the copy from its earlier move',
  reading: { work: 'lee-2015', section: 'retry rendezvous' },
  guide:
    'Keep the copy of an earlier move apart from the shard that the group serves. Its answers must not replace newer ones. If you delete the copy, leave the keys and answers of the served shard alone.',
  run: async (subject) => {
    await expectNewValue(subject);
    await expectNewAnswer(subject);
  },
});
