// Part C: shards move from one group to another while clients write.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Done, ShardedStore } from '../contract.ts';
import { type Configuration, LOG, shardOf } from '../given.ts';
import { BusyClients } from './busy-clients.ts';
import { expectLinearizable } from './history.ts';
import { cutGroups, moveTo, storeWithShard } from './one-shard.ts';
import { expectServedAfterRefusal } from './part-c/lifted-refusal.ts';
import { invariants } from './rules.ts';
import { expectOnceAfterRestart } from './part-c/retry-after-restart.ts';
import {
  answerTo,
  append,
  ask,
  configurationFrom,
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

const serving = { work: 'chang-2006', section: '5.3 Tablet Serving' };
const assignment = { work: 'chang-2006', section: '5.2 Tablet Assignment' };
const once = { work: 'lee-2015', section: 'retry rendezvous' };
const linear = { work: 'herlihy-wing-1990', section: '2.2' };

/** A key of shard 7, which the tests move. */
const KEY = KEYS[7] ?? '';
const SHARD = shardOf(KEY);

/** Lets a group join, and waits until it has its shards. If it got none, the scene would pass without a move. */
async function joinWithShards(cluster: Store, group: string): Promise<Configuration> {
  const configuration = await ask(cluster, join(group));
  cluster.expect(
    configuration.shards.includes(group),
    `${group} has joined, and configuration ${configuration.number} gives ${group} no shard`,
    undefined,
    'Make the tests of part A pass first: a join divides the shards evenly among all groups.',
  );
  await settled(cluster, configuration);
  return configuration;
}

const shardsMove = labTest<ShardedStore>({
  id: 'C1',
  title: 'when a group joins, its shards come with all their data',
  reading: serving,
  guide:
    'The new owner asks the old one for the data of the shard, puts them into its own log, and serves the shard from there on. Say output("serves", …) then.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 3, clients: 1, invariants });
    await ask(cluster, join('g1'));
    await fill(cluster);
    const second = await joinWithShards(cluster, 'g2');
    stop(cluster, 'g1');
    await expectFilled(
      cluster,
      'g2 has taken the shard over, and g1 is down',
      keysOf('g2', second),
    );
    start(cluster, 'g1');
    await settled(cluster, await ask(cluster, join('g3')));
    await expectFilled(cluster, 'it was written before g2 and g3 joined');
  },
});

const aGroupLeaves = labTest<ShardedStore>({
  id: 'C2',
  title: 'when a group leaves, its data stay, and when it comes back, it has nothing old',
  reading: assignment,
  guide:
    'A shard that comes back is a new shard: nothing of what the group had before counts any more.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 1, invariants });
    await settled(cluster, await ask(cluster, join('g1', 'g2')));
    await fill(cluster);
    await settled(cluster, await ask(cluster, leave('g1')));
    await cluster.runFor(500);
    stop(cluster, 'g1');
    await expectFilled(cluster, 'g1 has left and is down, and g2 has taken its shards over');
    for (const key of KEYS) await done(cluster, append(key, '2'));
    start(cluster, 'g1');
    await joinWithShards(cluster, 'g1');
    stop(cluster, 'g2');
    await cluster.runFor(100);
    start(cluster, 'g2');
    for (const key of KEYS) {
      await expectValue(cluster, key, `${key}12`, '2 was appended to it while g1 was away');
    }
  },
});

const APPENDED_TWICE =
  'An append took effect twice. The client has to keep the number of its command, also after a refusal or a new configuration. The answers have to move with the shard. Each place that performs a command has to look at them first, and to store its answer.';

const backAndForth = labTest<ShardedStore>({
  id: 'C3',
  title: 'a shard that is moved from group to group, again and again, keeps its data',
  reading: assignment,
  guide:
    'Moves follow each other fast, so a message may belong to another move of the same shard. Put the number of the configuration into each message about a shard, and compare it. Take the configurations one by one. If your groups delete copies, confirm a shard only when its data have come out of the log.',
  run: async (subject) => {
    const cluster = store(subject, {
      groups: 3,
      clients: 1,
      invariants,
      network: { delayMs: { kind: 'uniform', minMs: 1, maxMs: 40 } },
    });
    await ask(cluster, join('g1', 'g2', 'g3'));
    let value = '';
    for (let round = 0; round < 12; round++) {
      value += `${round} `;
      await done(cluster, append(KEY, `${round} `));
      // In the second half, the next move comes before the last one has ended.
      const moves = round < 6 ? [round] : [round, round + 1, round];
      for (const next of moves) await ask(cluster, move(SHARD, `g${(next % 3) + 1}`));
      await expectValue(
        cluster,
        KEY,
        value,
        `shard ${SHARD} has moved, and nobody else has written`,
        'c1',
        (result) => (result.length > value.length ? APPENDED_TWICE : undefined),
      );
    }
  },
});

const sessionsMoveToo = labTest<ShardedStore>({
  id: 'C4',
  title: 'a command that was answered by the old group is not performed again by the new one',
  reading: once,
  guide:
    'The answer was lost, the shard has moved, and the client asks its new group. How can that group know? It has the data. What else has to come with them? And does the client repeat its command with the same number?',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 2, invariants });
    await ask(cluster, join('g1', 'g2'));
    await settled(cluster, await ask(cluster, move(SHARD, 'g1')));
    await done(cluster, put(KEY, 'a'));
    for (const server of ['s1', 's2']) cluster.cutOneWay(server, 'c1');
    const asked = cluster.request('c1', append(KEY, 'b'));
    await cluster.runFor(50);
    await ask(cluster, move(SHARD, 'g2'));
    const result = await answerTo(cluster, asked, `: g2 has shard ${SHARD} now, and c1 reaches g2`);
    cluster.expect(
      result === 'ab',
      `c1 appended b to ${KEY} once, and g1 did it before shard ${SHARD} moved to g2. g2 answers '${result}'`,
      asked,
    );
    await expectValue(cluster, KEY, 'ab', 'b was appended once', 'c2');
    await expectOnceAfterRestart(subject);
  },
});

const missedChanges = labTest<ShardedStore>({
  id: 'C5',
  title: 'a group that was down while the configuration changed goes through every change',
  reading: assignment,
  guide:
    'Ask the masters for the next configuration, not for the latest: a group that skips one does not know who has the data.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 3, clients: 1, invariants });
    await settled(cluster, await ask(cluster, join('g1')));
    await fill(cluster);
    await settled(cluster, await ask(cluster, join('g2')));
    stop(cluster, 'g1');
    for (const change of [join('g3'), leave('g1'), leave('g2'), join('g1', 'g2')]) {
      await ask(cluster, change);
      await cluster.runFor(200);
    }
    start(cluster, 'g1');
    const last = await ask(cluster, leave('g3'));
    await settled(cluster, last);
    await expectFilled(
      cluster,
      `it was written in configuration 1, and now it is configuration ${last.number}`,
    );
  },
});

/** No confirmation reaches g1, so it still has its copy when c1 asks it. */
async function expectNoReadFromCopy(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2'], 2);
  await moveTo(cluster, 'g2');
  cutGroups(cluster, 'g2', 'g1');
  await done(cluster, put(KEY, 'new'), { client: 'c2' });
  await expectValue(
    cluster,
    KEY,
    'new',
    `shard ${SHARD} has moved to g2, where c2 wrote that. The copy that g1 keeps for g2 is too old for a get`,
  );
}

const theOldGroupIsSilent = labTest<ShardedStore>({
  id: 'C6',
  title: 'a group that has given a shard away serves it no more',
  reading: linear,
  guide:
    'The client knows only the old configuration. So its command comes to a group that does not have the shard any more, or loses it before the command comes out of the log. Check in onEntry that the group serves the shard. If it does not, perform nothing and store nothing.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 2, invariants });
    await ask(cluster, join('g1', 'g2'));
    await settled(cluster, await ask(cluster, move(SHARD, 'g1')));
    for (const client of ['c1', 'c2']) await done(cluster, put(KEY, 'old'), { client });
    for (const node of ['m1', 'm2', 's3', 's4']) {
      cluster.cutOneWay('c1', node);
      cluster.cutOneWay(node, 'c1');
    }
    const change = cluster.request('m1', move(SHARD, 'g2'));
    cluster.request('c1', get(KEY));
    await cluster.runFor(300);
    await done(cluster, put(KEY, 'new'), { client: 'c2', after: ', which g2 serves now' });
    const asked = cluster.request('c1', get(KEY));
    await cluster.runFor(1000);
    await configurationFrom(cluster, change);
    // g1 may pass the command on to g2.
    const result = (asked.response as Done | undefined)?.result;
    cluster.expect(
      !asked.answered || result === 'new',
      `shard ${SHARD} has moved to g2, where c2 wrote new. c1 reaches only g1, and answers '${result}' to get ${KEY}`,
      asked,
    );
    cluster.heal();
    await expectValue(cluster, KEY, 'new', 'c2 has written it');
    expectLinearizable(cluster);
    await expectNoReadFromCopy(subject);
    await expectServedAfterRefusal(subject);
  },
});

const notBeforeTheData = labTest<ShardedStore>({
  id: 'C7',
  title: 'a group serves no shard before it has the data, however long they take',
  reading: serving,
  guide:
    'The configuration says that the group shall serve the shard. It can do so when the data are there. Until then, the old group has to keep them: it may be asked again.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, clients: 1, invariants });
    await ask(cluster, join('g1', 'g2'));
    await settled(cluster, await ask(cluster, move(SHARD, 'g1')));
    await done(cluster, put(KEY, 'a'));
    // The groups do not reach each other, first in one direction and then in the other one.
    for (const isBack of [false, true]) {
      for (const from of ['s1', 's2']) {
        for (const to of ['s3', 's4']) cluster.cutOneWay(isBack ? to : from, isBack ? from : to);
      }
      const goal = isBack ? 'g1' : 'g2';
      await ask(cluster, move(SHARD, goal));
      const asked = cluster.request('c1', get(KEY));
      await cluster.runFor(1000);
      cluster.expect(
        !asked.answered || (asked.response as { result: string }).result === 'a',
        `${goal} has not got the data of shard ${SHARD}, and ${KEY} holds a. c1 answers '${(asked.response as { result: string } | undefined)?.result}' to get ${KEY}`,
        asked,
      );
      cluster.heal();
      await answerTo(cluster, asked, ': the network has healed');
      await expectValue(
        cluster,
        KEY,
        'a',
        `the shard was moved to ${goal}, and the network has healed`,
      );
    }
  },
});

const underLoad = labTest<ShardedStore>({
  id: 'C8',
  title: 'three clients write while groups join, leave, fail and come back',
  reading: linear,
  guide:
    'The answer that is named has no place in any order. Which group gave it, and in which configuration was that group by then?',
  run: async (subject, { seed }) => {
    for (const lossProbability of [0, 0.15]) {
      const cluster = store(subject, {
        groups: 3,
        clients: 3,
        invariants,
        network: { delayMs: { kind: 'uniform', minMs: 1, maxMs: 10 }, lossProbability },
      });
      const clients = new BusyClients(cluster, ['c1', 'c2', 'c3'], (client, count) => {
        const key = KEYS[count % 4] ?? '';
        return count % 5 === 4 ? get(key) : append(key, `${client}.${count} `);
      });
      const changes = [
        join('g1'),
        join('g2', 'g3'),
        leave('g1'),
        move(SHARD, 'g3'),
        join('g1'),
        leave('g2', 'g3'),
        join('g2'),
      ];
      for (const [at, change] of changes.entries()) {
        await ask(cluster, change, { master: at % 2 === 0 ? 'm1' : 'm2' });
        await clients.workFor(150);
        const server = `s${((seed + at) % 6) + 1}`;
        cluster.crash(at % 3 === 2 ? LOG : server);
        await clients.workFor(150);
        cluster.restart(at % 3 === 2 ? LOG : server);
        await clients.workFor(100);
      }
      await clients.finish();
      expectLinearizable(cluster);
    }
  },
});

export const partC: readonly LabTest[] = [
  shardsMove,
  aGroupLeaves,
  backAndForth,
  sessionsMoveToo,
  missedChanges,
  theOldGroupIsSilent,
  notBeforeTheData,
  underLoad,
];
