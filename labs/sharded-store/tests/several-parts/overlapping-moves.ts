// Scenes in which a move begins while some server has not finished an earlier one.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, serversOf, shardOf } from '../../given.ts';
import { sizeOf } from '../memory.ts';
import { invariants } from '../rules.ts';
import {
  append,
  ask,
  done,
  expectValue,
  join,
  move,
  MOVED_WITHIN_MS,
  put,
  settled,
  start,
  stop,
  type Store,
  store,
} from '../store.ts';

const reading = { work: 'corbett-2012', section: '2.2 Directories and Placement' };

const KEY = 'a';
const SHARD = shardOf(KEY);
const OTHER_SHARD = shardOf('b');

/** Makes groups of which g1 has `SHARD`, and writes 1 to `KEY`. */
async function storeOf(
  subject: Subject<ShardedStore>,
  groups: readonly string[],
  spec: { seed?: string } = {},
): Promise<Store> {
  const cluster = store(subject, { groups: groups.length, clients: 1, invariants, ...spec });
  await settled(cluster, await ask(cluster, join(...groups)));
  await moveTo(cluster, 'g1');
  await done(cluster, put(KEY, '1'));
  return cluster;
}

async function moveTo(cluster: Store, group: string, shard = SHARD): Promise<void> {
  await settled(cluster, await ask(cluster, move(shard, group)));
}

function cutGroups(cluster: Store, sender: string, receiver: string): void {
  for (const from of serversOf(sender, cluster.nodes))
    for (const to of serversOf(receiver, cluster.nodes)) cluster.cutOneWay(from, to);
}

export const entryOfEarlierMove = labTest<ShardedStore>({
  id: 'C23',
  title: 'data of an earlier move that reach the log during a later one are ignored',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'Put the number of the configuration into the entry with the data, and compare it in onEntry. The group may wait for the same shard again by then.',
  run: async (subject, { seed }) => {
    for (const slow of ['s3', 's4']) {
      const cluster = await storeOf(subject, ['g1', 'g2'], { seed: `${seed} ${slow}` });
      cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[slow, LOG]] });
      await moveTo(cluster, 'g2');
      await done(cluster, append(KEY, '2'));
      await moveTo(cluster, 'g1');
      cutGroups(cluster, 'g1', 'g2');
      await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(500);
      cluster.heal();
      await expectValue(
        cluster,
        KEY,
        '12',
        `the shard moved to g2 twice, and what ${slow} appended during the first move reached the log during the second`,
      );
    }
  },
});

const laggingConfirmation = labTest<ShardedStore>({
  id: 'D8',
  title: 'a server that is behind its log does not confirm a later move',
  reading,
  guide:
    'A server that has a shard may have it from an earlier configuration. Confirm a move only if you have reached its configuration.',
  run: async (subject) => {
    const cluster = await storeOf(subject, ['g1', 'g2']);
    cluster.cutOneWay(LOG, 's1');
    await moveTo(cluster, 'g2');
    await done(cluster, append(KEY, '2'));
    cluster.crash('s2');
    await ask(cluster, move(SHARD, 'g1'));
    await cluster.runFor(1000);
    cluster.heal();
    cluster.restart('s2');
    await expectValue(
      cluster,
      KEY,
      '12',
      'the shard moved to g2 and back while s1 heard nothing from its log, and g2 had to keep the data until then',
    );
  },
});

const otherConfirmation = labTest<ShardedStore>({
  id: 'D9',
  title: 'the confirmation of one group deletes nothing that is kept for another',
  reading,
  guide:
    'Moves to different groups may end in any order. Delete only the copy that the confirmation names, and keep older ones.',
  run: async (subject) => {
    const cluster = await storeOf(subject, ['g1', 'g2', 'g3']);
    await moveTo(cluster, 'g1', OTHER_SHARD);
    stop(cluster, 'g2');
    await ask(cluster, move(SHARD, 'g2'));
    // A group may put off the next configuration until it has its confirmation, so this move need not end yet.
    await ask(cluster, move(OTHER_SHARD, 'g3'));
    await cluster.runFor(1000);
    start(cluster, 'g2');
    await expectValue(
      cluster,
      KEY,
      '1',
      `g1 had to keep shard ${SHARD} while g2 was down, and shard ${OTHER_SHARD} was moved from g1 to g3 meanwhile`,
    );
  },
});

const pastMove = labTest<ShardedStore>({
  id: 'D10',
  title: 'a group still confirms a shard that it has passed on',
  reading,
  guide:
    'A group that is past the configuration of a move has had all shards of that configuration. Let it confirm them, even those that it has no more.',
  run: async (subject) => {
    const value = 'v'.repeat(50_000);
    const cluster = await storeOf(subject, ['g1', 'g2', 'g3']);
    await done(cluster, put(KEY, value));
    // The key ad is in the same shard. A group may keep the last answer of each client, so that answer has to be short.
    await done(cluster, put('ad', '1'));
    await moveTo(cluster, 'g2');
    cutGroups(cluster, 'g2', 'g1');
    cutGroups(cluster, 'g1', 'g2');
    await ask(cluster, move(SHARD, 'g3'));
    await cluster.runFor(500);
    cluster.heal();
    const keeper = (): string | undefined =>
      serversOf('g1', cluster.nodes).find(
        (server) => sizeOf(cluster.inspect(server)) >= value.length,
      );
    for (let ms = 0; ms < MOVED_WITHIN_MS && keeper() !== undefined; ms += 250)
      await cluster.runFor(250);
    const server = keeper();
    cluster.expect(
      server === undefined,
      `shard ${SHARD} was moved from g1 to g2, and on to g3 while g1 and g2 were cut apart. ${server} of g1 still keeps at least ${value.length} characters, the size of the shard, ${MOVED_WITHIN_MS} ms after the network healed`,
      cluster.outputs('stops').findLast(({ node }) => node === server),
    );
  },
});

export const overlappingConfirmations: readonly LabTest[] = [
  laggingConfirmation,
  otherConfirmation,
  pastMove,
];
