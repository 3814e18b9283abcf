// Scenes in which a node waits for minutes, and still may not go on without the log or the other group.

import type { Subject } from '@netsplit/harness';
import type { Done, ShardedStore } from '../../contract.ts';
import { type Configuration, LOG, MASTERS } from '../../given.ts';
import { cutFromLog, cutGroups, KEY, SHARD } from '../one-shard.ts';
import {
  ask,
  done,
  get,
  join,
  leave,
  move,
  put,
  query,
  start,
  stop,
  type Store,
} from '../store.ts';
import { lastingShard, lastingStore, longWait, resultAtLast } from './long-wait.ts';

/** Both groups learn of a change within this time. */
const LEARNED_MS = 500;

export async function expectNoOldConfiguration(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = lastingStore(subject);
  await ask(cluster, join('g1'));
  cluster.partition(['m1'], ['m2', LOG]);
  await ask(cluster, join('g2'), { master: 'm2' });
  cluster.crash('m2');
  const asked = cluster.request('m1', query());
  await longWait(cluster);
  cluster.expect(
    !asked.answered,
    `g2 joined in configuration 2 while m1 was cut off from the log. Then m1 got a query, and answers that configuration ${(asked.response as Configuration | undefined)?.number} is the latest`,
    asked,
    'A master answers a query only when it comes out of the log, however long that takes.',
  );
}

export async function expectNoOldValue(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await lastingShard(subject, ['g1']);
  cluster.partition(['s1', 'c1'], ['s2', 'c2', 'm1', 'm2', LOG]);
  await done(cluster, put(KEY, 'new'), { client: 'c2' });
  for (const unneeded of ['s2', 'm1', 'm2']) cluster.crash(unneeded);
  const asked = cluster.request('c1', get(KEY));
  await longWait(cluster);
  cluster.expect(
    !asked.answered,
    `c2 wrote new to ${KEY} while c1 and s1 were cut off from all others. They are still cut off, and c1 answers '${(asked.response as Done | undefined)?.result}' to get ${KEY}`,
    asked,
    'A get has a result only when it comes out of the log, however long that takes. Neither a server nor a client may fall back on an old value.',
  );
}

/** The old group leaves, so it may also seem to have no work any more. */
export async function expectMoveAfterLongCut(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await lastingShard(subject, ['g1', 'g2']);
  cutGroups(cluster, 'g1', 'g2');
  cutGroups(cluster, 'g2', 'g1');
  await ask(cluster, leave('g1'));
  await cluster.runFor(LEARNED_MS);
  stop(cluster, MASTERS);
  await longWait(cluster);
  await expectData(
    cluster,
    `g1 and g2 were cut apart for minutes while shard ${SHARD} moved to g2. g1 has left, and still has to hand its shards over`,
  );
}

export async function expectMoveAfterLongLogCut(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await blockedMove(subject);
  cluster.heal();
  cutFromLog(cluster, 'g2');
  await longWait(cluster);
  stop(cluster, 'g2');
  await cluster.runFor(100);
  start(cluster, 'g2');
  await expectData(
    cluster,
    `g2 could not reach its log for minutes while shard ${SHARD} moved to it, and then restarted`,
  );
}

/** Begins a move whose data cannot reach g2. Then it stops the masters, which saves their events. */
async function blockedMove(subject: Subject<ShardedStore>): Promise<Store> {
  const cluster = await lastingShard(subject, ['g1', 'g2']);
  cutGroups(cluster, 'g1', 'g2');
  await ask(cluster, move(SHARD, 'g2'));
  await cluster.runFor(LEARNED_MS);
  stop(cluster, MASTERS);
  return cluster;
}

/** Ends the faults of a blocked move, and reads the key. */
async function expectData(cluster: Store, story: string): Promise<void> {
  start(cluster, MASTERS);
  cluster.heal();
  const asked = cluster.request('c1', get(KEY));
  const advice =
    'No timeout ends a move. The new group serves and confirms a shard only when its data come out of the log, and the old group keeps them until then. Do not limit the number of tries.';
  const result = await resultAtLast(cluster, asked, story, advice);
  cluster.expect(
    result === '1',
    `c1 answers '${result}' to get ${KEY}. The key should hold '1': ${story}`,
    asked,
    advice,
  );
}
