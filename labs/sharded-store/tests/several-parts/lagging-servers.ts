// Scenes in which one server of a group is down or lags behind its log, while the other one works.

import { answeredUnderLoad, labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { invariants } from '../rules.ts';
import { expectServedByOneServer } from '../part-c/one-working-server.ts';
import { expectServedWithoutRefusal } from '../part-c/silent-owner.ts';
import { expectCheckAtEntry } from '../part-c/stale-arrival.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  ask,
  done,
  expectValue,
  get,
  join,
  keysOf,
  leave,
  put,
  settled,
  store,
} from '../store.ts';

const reading = { work: 'chang-2006', section: '5.2 Tablet Assignment' };

const REQUEST_EVERY_MS = 15;

export const steadyRequests = labTest<ShardedStore>({
  id: 'B9',
  title: 'a client turns to the other server while new requests keep coming',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'Put a new request into the queue, and leave the retry timer alone. A timer that each request sets again never fires.',
  run: async (subject) => {
    for (const down of ['s1', 's2']) {
      const cluster = store(subject, { groups: 1, clients: 1, invariants });
      await ask(cluster, join('g1'));
      await done(cluster, put('a', '1'));
      cluster.crash(down);
      await answeredUnderLoad(cluster, cluster.request('c1', get('a')), {
        request: () => get('a'),
        everyMs: REQUEST_EVERY_MS,
        withinMs: ANSWER_WITHIN_MS,
        situation: `${down} is down, but the other server of g1 is up`,
      });
    }
  },
});

export const outdatedRefusal = labTest<ShardedStore>({
  id: 'C16',
  title: 'a client is served although one server or master answers from an old configuration',
  reading,
  guide:
    'A server that is cut off from its log refuses a shard that its group has, and a master names an old owner. Ask the other one after a while, even if this one keeps answering.',
  run: async (subject) => {
    for (const lagging of ['s3', 's4', 'm1', 'm2']) {
      const cluster = store(subject, { groups: 2, clients: 1, invariants });
      await settled(cluster, await ask(cluster, join('g1')));
      await done(cluster, put('a', '1'));
      cluster.partition([lagging], [LOG]);
      const master = lagging === 'm1' ? 'm2' : 'm1';
      for (const change of [join('g2'), leave('g1')])
        await settled(cluster, await ask(cluster, change, { master }));
      await expectValue(
        cluster,
        'a',
        '1',
        `g2 serves the shard, and only ${lagging} is cut off from the log`,
      );
    }
    await expectCheckAtEntry(subject);
    await expectServedWithoutRefusal(subject);
    await expectServedByOneServer(subject);
  },
});

export const lateEntries = labTest<ShardedStore>({
  id: 'C17',
  title: 'a shard that comes out of the log a second time undoes no write',
  reading,
  guide:
    'Both servers of a group may append the data of a shard, and commands may come between the two entries. Check in onEntry that the group still waits for the shard.',
  run: async (subject) => {
    for (const slow of ['s3', 's4']) {
      const cluster = store(subject, { groups: 2, clients: 1, invariants });
      await ask(cluster, join('g1'));
      await done(cluster, put('a', '1'));
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[slow, LOG]] });
      const shared = await ask(cluster, join('g2'));
      await settled(cluster, shared);
      await settled(cluster, await ask(cluster, leave('g1')));
      // A key of each move: the number in an entry does not tell a copy of the latest move from the original.
      const other = keysOf(shared.shards[shardOf('a')] === 'g1' ? 'g2' : 'g1', shared)[0] ?? '';
      await done(cluster, append('a', '2'));
      await done(cluster, append(other, '2'));
      cluster.heal();
      await cluster.runFor(100);
      for (const [key, value] of [
        ['a', '12'],
        [other, '2'],
      ] as const)
        await expectValue(
          cluster,
          key,
          value,
          `the entries that ${slow} appended while shard ${shardOf(key)} moved reached the log only after c1 had appended 2`,
        );
    }
  },
});
