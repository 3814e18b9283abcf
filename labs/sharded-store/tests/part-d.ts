// Part D: shards that do not move are served all the time, and data that have moved are deleted.

import {
  explained,
  type Explainer,
  labTest,
  type LabTest,
  type Operation,
} from '@netsplit/harness';
import type { ShardedStore } from '../contract.ts';
import { LOG, serversOf, shardOf, TICK_MS } from '../given.ts';
import { BusyClients } from './busy-clients.ts';
import { unconfirmedMove } from './causes/confirmations.ts';
import { earlyConfirmation } from './causes/early-confirmation.ts';
import { endedSending } from './causes/ended-sending.ts';
import { lastingRefusal } from './causes/lasting-refusal.ts';
import { commandsOf } from './history.ts';
import { sizeOf } from './memory.ts';
import { invariants } from './rules.ts';
import { expectServedWhileBehind } from './part-d/client-ahead.ts';
import { expectDeletedByFirstOwner } from './part-d/first-owner.ts';
import { toldLeftovers } from './part-d/kept-values.ts';
import {
  ask,
  done,
  expectFilled,
  expectValue,
  fill,
  get,
  join,
  KEYS,
  keysOf,
  leave,
  move,
  put,
  settled,
  start,
  stop,
  store,
  type Store,
} from './store.ts';

const moving = { work: 'corbett-2012', section: '2.2 Directories and Placement' };

/** Writes the values of `fill` again. */
async function rewrite(cluster: Store, keys: readonly string[], why: string): Promise<void> {
  for (const key of keys) await done(cluster, put(key, `${key}1`), { after: `: ${why}` });
}

const othersGoOn = labTest<ShardedStore>({
  id: 'D1',
  title: 'a group serves the shards that it has while others wait to come or go',
  reading: moving,
  guide:
    'A shard is served, or it is awaited. That is a state of each shard, and not of the whole group. Ask for every awaited shard, each at the group that had it: that of another shard may be down.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 3, clients: 1, invariants });
    const before = await ask(cluster, join('g1', 'g2'));
    await settled(cluster, before);
    await fill(cluster);
    stop(cluster, 'g1');
    const after = await ask(cluster, join('g3'));
    await cluster.runFor(500);
    const stay = keysOf('g2', after);
    await expectFilled(cluster, 'g2 has had the shard all the time', stay);
    const come = keysOf('g3', after).filter((key) => before.shards[shardOf(key)] === 'g2');
    await expectFilled(
      cluster,
      'it came from g2. What g3 gets from g1 has to wait: g1 is down',
      come,
    );
    await rewrite(cluster, come, 'g3 has this shard, and waits for others from g1, which is down');
    start(cluster, 'g1');
    await expectFilled(cluster, 'all groups are up again');

    stop(cluster, 'g1');
    const [given = '', ...others] = stay;
    await ask(cluster, move(shardOf(given), 'g1'));
    await cluster.runFor(300);
    await rewrite(
      cluster,
      others,
      'g2 has this shard, and keeps another one for g1, which is down',
    );
    await expectServedWhileBehind(subject);
  },
});

/** The harness quotes the replies of a server that refuses at once, and the guide fits that case. */
const loggedRefusal: Explainer<ShardedStore> = (cluster, violation, test) =>
  violation.sentence.includes('does not take its reply')
    ? lastingRefusal(cluster, violation, test)
    : undefined;

/** The group of the shard serves it and gives no result, while another group is down. */
const waitsAsAWhole: Explainer<ShardedStore> = (cluster, { sentence, advice }) =>
  sentence.includes("which has output 'serves' for the shard") &&
  advice !== undefined &&
  !cluster.isUp('s1')
    ? {
        advice: `Look whether a move that waits for g1 keeps the group from performing this command. A shard is served, or it is awaited: that is a state of each shard, and not of the whole group. If it does not: ${advice}`,
      }
    : undefined;

function waitMsOf({ invokedAtMs, answeredAtMs = Infinity }: Operation<ShardedStore>): number {
  return answeredAtMs - invokedAtMs;
}

const noPause = labTest<ShardedStore>({
  id: 'D2',
  title: 'while groups come and go, commands for shards that stay are answered as fast as ever',
  reading: moving,
  guide:
    'A change concerns the shards that move. Does the group stop for all of them, or do its clients ask somebody else meanwhile?',
  run: async (subject) => {
    const cluster = store(subject, { groups: 3, clients: 1, invariants });
    const before = await ask(cluster, join('g1', 'g2'));
    await settled(cluster, before);
    await fill(cluster);
    const between = await ask(cluster, join('g3'));
    await ask(cluster, leave('g3'));
    const stay = KEYS.filter((key) => before.shards[shardOf(key)] === between.shards[shardOf(key)]);
    const clients = new BusyClients(cluster, ['c1'], (_, count) =>
      get(stay[count % stay.length] ?? ''),
    );
    await clients.workFor(1000);
    await clients.finish();
    const changesAtMs = cluster.nowMs;
    // Shards were still moving when this second began, so only its later reads count.
    const quietMs = Math.max(
      ...commandsOf(cluster)
        .slice(-Math.ceil(clients.count / 2))
        .map(waitMsOf),
    );
    for (const change of [join('g3'), leave('g3'), join('g3'), leave('g3')]) {
      cluster.request('m1', change);
      await clients.workFor(250);
    }
    await clients.finish();
    // `assign` may choose other shards each time that g3 joins, so only the shards that never moved count.
    const configurations = cluster.outputs('configuration');
    const hasStayed = (shard: number): boolean =>
      configurations.every(({ data }) => data.shards[shard] === before.shards[shard]);
    for (const read of commandsOf(cluster)) {
      const shard = shardOf(read.request.key);
      if (read.invokedAtMs < changesAtMs || !hasStayed(shard)) continue;
      cluster.expect(
        waitMsOf(read) <= quietMs + TICK_MS,
        `shard ${shard} never moved, and a get from it took ${Math.round(waitMsOf(read))} ms while g3 joined and left. Without changes, the slowest get took ${Math.round(quietMs)} ms`,
        read,
      );
    }
  },
});

/** One server of each group. */
function measured(cluster: Store, groups: readonly string[]): readonly string[] {
  return groups.map((group) => serversOf(group, cluster.nodes)[0] ?? '');
}

/** The characters that one server of each group keeps. */
function kept(cluster: Store, groups: readonly string[]): number {
  return sizeOf(measured(cluster, groups).map((server) => cluster.inspect(server)));
}

const VALUE_SIZE = 2000;

/** Key → its value. The values differ, so that a report can say which of them a server still has. */
const VALUES = new Map(KEYS.map((key) => [key, key.repeat(VALUE_SIZE)]));

const movedIsDeleted = labTest<ShardedStore>({
  id: 'D3',
  title: 'data that have moved are deleted where they were',
  reading: moving,
  guide:
    'All servers of the old group delete a shard when they know that the new group has it. Each shard of each move needs its confirmation, also if a group has left. If the field is the one for such copies, follow the confirmation of one of them. No other field may keep the data, such as a list of old messages or entries.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 3, clients: 1, invariants });
    const groups = ['g1', 'g2', 'g3'];
    await settled(cluster, await ask(cluster, join('g1')));
    for (const [key, value] of VALUES) await done(cluster, put(key, value));
    const before = kept(cluster, groups);
    for (let round = 0; round < 3; round++) {
      await settled(cluster, await ask(cluster, join('g2', 'g3')));
      await settled(cluster, await ask(cluster, leave('g1')));
      await settled(cluster, await ask(cluster, join('g1')));
      await settled(cluster, await ask(cluster, leave('g2', 'g3')));
    }
    await settled(cluster, await ask(cluster, join('g2')));
    await cluster.runFor(1000);
    const after = kept(cluster, groups);
    if (after > 1.3 * before) {
      const { server, sentence } = toldLeftovers(cluster, measured(cluster, groups), VALUES);
      cluster.expect(
        false,
        `the store has ${KEYS.length} values of ${VALUE_SIZE} characters. One server of each group kept ${before} characters in all before the shards moved, and ${after} afterwards. ${sentence}`,
        cluster.outputs('stops').findLast(({ node }) => node === server),
      );
    }
    for (const [key, value] of VALUES)
      await expectValue(cluster, key, value, 'nobody has written since');
    await expectDeletedByFirstOwner(subject);
  },
});

const notTooEarly = labTest<ShardedStore>({
  id: 'D4',
  title: 'nothing is deleted before the other group has it, whoever fails in between',
  reading: moving,
  guide:
    'A server that has the data in a message may crash before they are in the log of its group. Then nobody has them, if they are deleted by now.',
  run: async (subject) => {
    const shard = 7;
    const key = KEYS[shard] ?? '';
    const beginMove = async (): Promise<Store> => {
      const cluster = store(subject, { groups: 2, clients: 1, invariants });
      await ask(cluster, join('g1', 'g2'));
      await settled(cluster, await ask(cluster, move(shard, 'g1')));
      await done(cluster, put(key, 'a'));
      await ask(cluster, move(shard, 'g2'));
      return cluster;
    };
    // A run without a crash shows the moments that differ: an event has happened since the moment before.
    const undisturbed = await beginMove();
    const waitsMs = [1];
    await undisturbed.runFor(1);
    for (let waitMs = 5; waitMs < 130; waitMs += 4) {
      const { eventCount } = undisturbed;
      await undisturbed.runFor(4);
      if (undisturbed.eventCount > eventCount) waitsMs.push(waitMs);
    }
    // The new group fails in the middle of the move, alone or together with the log.
    for (const failed of [
      ['s3', 's4'],
      ['s3', 's4', LOG],
    ]) {
      for (const waitMs of waitsMs) {
        const cluster = await beginMove();
        await cluster.runFor(waitMs);
        for (const node of failed) cluster.crash(node);
        await cluster.runFor(300);
        for (const node of failed) cluster.restart(node);
        await expectValue(
          cluster,
          key,
          'a',
          `shard ${shard} was moving to g2 when ${failed.join(', ')} failed`,
        );
      }
    }
  },
});

export const partD: readonly LabTest[] = [
  ...explained([othersGoOn], loggedRefusal, waitsAsAWhole),
  noPause,
  ...explained([movedIsDeleted], unconfirmedMove),
  ...explained([notTooEarly], endedSending, earlyConfirmation),
];
