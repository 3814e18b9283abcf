// Scenes in which the old group has to delete its copy of a shard, although the confirmation is hard to get.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { LOG, serversOf } from '../../given.ts';
import { sizeOf } from '../memory.ts';
import {
  cutFromLog,
  cutGroups,
  KEY,
  moveTo,
  NEIGHBOUR,
  SHARD,
  storeWithShard,
} from '../one-shard.ts';
import { AFTER_OUTAGE_MS, outage, OUTAGE_MS } from '../outage.ts';
import {
  ask,
  done,
  keysOf,
  leave,
  move,
  MOVED_WITHIN_MS,
  put,
  query,
  type Store,
} from '../store.ts';
import { group, keepsToOne } from '../causes/traffic.ts';

const reading = { work: 'corbett-2012', section: '2.2 Directories and Placement' };

const SIZE = 50_000;
const LATER_MOVES = 11;
const LATER_ARRIVALS = 17;

/** Makes the groups, of which g1 has `SHARD` with a value of `SIZE` characters. */
export async function storeWithLongValue(
  subject: Subject<ShardedStore>,
  groups = ['g1', 'g2'],
): Promise<Store> {
  const cluster = await storeWithShard(subject, groups);
  await putLongValue(cluster);
  return cluster;
}

/** Writes `SIZE` characters to `KEY`. */
export async function putLongValue(cluster: Store): Promise<void> {
  await done(cluster, put(KEY, 'v'.repeat(SIZE)));
  // A group may keep the last answer of each client, so that answer has to be short.
  await done(cluster, put(NEIGHBOUR, '1'));
}

interface Deletion {
  readonly story: string;
  readonly withinMs: number;
  readonly limit?: number;
  readonly advice?: string;
}

/** Fails unless the servers are rid of the long value within `withinMs`: they keep fewer than `limit` characters. */
export async function expectDeleted(
  cluster: Store,
  servers: readonly NodeId[],
  { story, withinMs, limit = SIZE, advice }: Deletion,
): Promise<void> {
  const keeper = (): NodeId | undefined =>
    servers.find((server) => sizeOf(cluster.inspect(server)) >= limit);
  for (let ms = 0; ms < withinMs && keeper() !== undefined; ms += 100) await cluster.runFor(100);
  const server = keeper();
  if (server === undefined) return;
  const [old, next] = [group(cluster, 'g1'), group(cluster, 'g2')];
  const stubborn = keepsToOne(cluster, old, next) ?? keepsToOne(cluster, next, old);
  cluster.expect(
    false,
    `${story}. ${withinMs} ms later, ${server} of g1 still keeps at least ${limit} characters. The shard that it gave away had a value of ${SIZE}${stubborn === undefined ? '' : `. ${stubborn.sentence}`}`,
    stubborn?.at ??
      cluster
        .outputs('stops')
        .findLast(({ node, data }) => node === server && data.shard === SHARD),
    stubborn?.advice ?? advice,
  );
}

async function expectDeletedAfterLaterMoves(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithLongValue(subject, ['g1', 'g2', 'g3']);
  const other = (await moveTo(cluster, 'g2')).shards.indexOf('g1');
  cutGroups(cluster, 'g1', 'g2');
  cutGroups(cluster, 'g2', 'g1');
  // These moves need not end: g1 may put off the next configuration until g2 has confirmed.
  for (let count = 0; count < LATER_MOVES; count++) {
    await ask(cluster, move(other, count % 2 === 0 ? 'g3' : 'g1'));
    await cluster.runFor(100);
  }
  await cluster.runFor(800);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `shard ${SHARD} moved from g1 to g2. While the groups were cut apart, ${LATER_MOVES} later configurations moved shard ${other} between g1 and g3. Then the network healed`,
    withinMs: 2 * MOVED_WITHIN_MS,
  });
}

/** g2 gets other shards before g1 can ask it about the first one. */
async function expectDeletedAfterLaterArrivals(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithLongValue(subject, ['g1', 'g2', 'g3']);
  const other = (await moveTo(cluster, 'g2')).shards.indexOf('g3');
  cutGroups(cluster, 'g1', 'g2');
  cutGroups(cluster, 'g2', 'g1');
  // These moves need not end: g2 may put off the next configuration until g1 has heard its confirmation.
  for (let count = 0; count < 2 * LATER_ARRIVALS; count++) {
    await ask(cluster, move(other, count % 2 === 0 ? 'g2' : 'g3'));
    await cluster.runFor(100);
  }
  await cluster.runFor(800);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `shard ${SHARD} moved from g1 to g2. While the groups were cut apart, shard ${other} was moved from g3 to g2 and back ${LATER_ARRIVALS} times. Then the network healed`,
    withinMs: 2 * MOVED_WITHIN_MS,
    advice:
      'A group confirms every past move, however many shards it has got since. It needs no list of its moves for that: it has had all shards of the configurations before its own.',
  });
}

const shardComesBack = labTest<ShardedStore>({
  id: 'D11',
  title:
    'the old copy is deleted although the shard comes back, the other group leaves, or later moves end first',
  reading,
  guide:
    'A confirmation is about one past move. Ask for it, give it and follow it, whoever has the shard now and whoever has left since. Confirmations may come in any order.',
  run: async (subject) => {
    for (const [change, what] of [
      [move(SHARD, 'g1'), 'the shard was moved back to g1'],
      [leave('g2'), 'g2 left'],
    ] as const) {
      const cluster = await storeWithLongValue(subject);
      await moveTo(cluster, 'g2');
      cutGroups(cluster, 'g1', 'g2');
      cutGroups(cluster, 'g2', 'g1');
      await done(cluster, put(KEY, 'short'));
      // A group may keep all answers of a client. Then the long one comes back with the shard, and is no old copy.
      const hasLongAnswer = serversOf('g2', cluster.nodes).every(
        (server) => sizeOf(cluster.inspect(server)) >= SIZE,
      );
      await ask(cluster, change);
      await cluster.runFor(300);
      cluster.heal();
      await expectDeleted(cluster, ['s1', 's2'], {
        story: `shard ${SHARD} moved from g1 to g2, where its long value was overwritten. While the groups were cut apart, ${what}. Then the network healed`,
        // The first move has to end, and the second one.
        withinMs: 2 * MOVED_WITHIN_MS,
        limit: hasLongAnswer ? 2 * SIZE : SIZE,
      });
    }
    await expectDeletedAfterLaterMoves(subject);
    await expectDeletedAfterLaterArrivals(subject);
  },
});

/** Afterwards each server of g1 may know a server of g2 that has confirmed a move. */
async function moveAnotherShard(cluster: Store): Promise<void> {
  const { shards } = await ask(cluster, query());
  const other = shards.findIndex((owner, shard) => owner === 'g1' && shard !== SHARD);
  await moveTo(cluster, 'g2', other);
  await cluster.runFor(400);
}

const oneServerConfirms = labTest<ShardedStore>({
  id: 'D12',
  title: 'a moved shard is deleted while one server of each group is down',
  reading,
  guide:
    'One server of a group is enough for its work. Send the messages about a confirmation to the servers of the other group in turn, also if one of them has answered before.',
  run: async (subject) => {
    for (const [down, up] of [
      [['s1', 's3'], 's2'],
      [['s2', 's4'], 's1'],
      [['s1', 's4'], 's2'],
      [['s2', 's3'], 's1'],
    ] as const) {
      for (const hasEarlierMove of [false, true]) {
        const cluster = await storeWithLongValue(subject);
        if (hasEarlierMove) await moveAnotherShard(cluster);
        for (const server of down) cluster.crash(server);
        await moveTo(cluster, 'g2');
        await expectDeleted(cluster, [up], {
          story: `${hasEarlierMove ? 'after a move between the same groups, ' : ''}shard ${SHARD} moved from g1 to g2 while ${down.join(' and ')} were down`,
          withinMs: MOVED_WITHIN_MS,
        });
      }
    }
  },
});

/** s1 has no copy yet when g2 confirms the move, and s2 cannot append the confirmation. */
async function expectDeletedDespiteLag(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithLongValue(subject);
  cluster.cutOneWay(LOG, 's1');
  await moveTo(cluster, 'g2');
  cutFromLog(cluster, 'g1');
  await cluster.runFor(400);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `shard ${SHARD} moved from g1 to g2 while s1 was behind its log. Then g1 could not reach its log for 400 ms, and the network healed`,
    withinMs: MOVED_WITHIN_MS,
    advice:
      'Repeat a confirmation until its entry has come out of the log. A server that has not reached the configuration of a move has no copy yet. It must not say that the copy is deleted.',
  });
}

/** One change moves all shards of g1. Each server of g1 gets one confirmation into the log, and loses the others. */
async function expectEachShardDeleted(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  const keys = keysOf('g1', await ask(cluster, query()));
  for (const key of keys) {
    await done(cluster, put(key, 'v'.repeat(SIZE)));
    // A 'd' keeps a key in its shard, whose last answer has to be short.
    await done(cluster, put(`${key}d`, '1'));
  }
  // g1 needs its log for the configuration, so it must hear no confirmation yet.
  cutGroups(cluster, 'g2', 'g1');
  await ask(cluster, leave('g1'));
  await cluster.runFor(300);
  cluster.heal();
  cutFromLog(cluster, 'g1');
  await cluster.runFor(400);
  cluster.heal();
  for (const from of ['s1', 's2']) {
    const entries = { kind: 'rule', atMs: cluster.nowMs, message: 'append-to-log', from } as const;
    cluster.inject({ ...entries, nth: 1, verdict: 'deliver' });
    cluster.inject({ ...entries, verdict: 'drop' });
  }
  await cluster.runFor(400);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `g1 left, so one change moved ${keys.length} shards to g2. For 800 ms, only one entry of each server of g1 reached the log. Then the network healed`,
    withinMs: MOVED_WITHIN_MS,
    advice:
      'The entry with the confirmation of one shard may reach the log, while those of the others are lost. Repeat each confirmation until its own entry has come out. A reply that one shard is deleted ends only the confirmation of that shard and that configuration.',
  });
}

export const lostDeletion = labTest<ShardedStore>({
  id: 'D15',
  title: 'a moved shard is deleted although the entry with the confirmation was lost',
  reading,
  guide:
    'The entry with a confirmation may be lost like any other. Append it again until it comes out of the log.',
  run: async (subject) => {
    const cluster = await storeWithLongValue(subject);
    await moveTo(cluster, 'g2');
    cutFromLog(cluster, 'g1');
    await cluster.runFor(400);
    cluster.heal();
    await expectDeleted(cluster, ['s1', 's2'], {
      story: `shard ${SHARD} moved from g1 to g2. Then g1 could not reach its log for 400 ms, and the network healed`,
      withinMs: MOVED_WITHIN_MS,
    });
    await expectDeletedDespiteLag(subject);
    await expectEachShardDeleted(subject);
  },
});

export const patientDeletion = labTest<ShardedStore>({
  id: 'D16',
  title: 'a moved shard is deleted after the groups were cut apart for ten seconds',
  reading,
  guide: 'Ask for a confirmation until it comes. Do not limit the number of tries.',
  run: async (subject) => {
    const cluster = await storeWithLongValue(subject);
    await moveTo(cluster, 'g2');
    cutGroups(cluster, 'g1', 'g2');
    cutGroups(cluster, 'g2', 'g1');
    await outage(cluster);
    await expectDeleted(cluster, ['s1', 's2'], {
      story: `shard ${SHARD} moved from g1 to g2. Then the groups were cut apart for ${OUTAGE_MS} ms, and the network healed`,
      withinMs: AFTER_OUTAGE_MS,
    });
  },
});

export const leftoverCopies: readonly LabTest[] = [shardComesBack, oneServerConfirms];
