// Scenes in which one message is late or lost: a command, an answer, a shard, or the confirmation that a shard has arrived.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { expectLinearizable } from '../history.ts';
import { doneWithLateCopy } from './late-copy.ts';
import { sizeOf } from '../memory.ts';
import { storeWithShard } from '../one-shard.ts';
import { expectDeletedAfterRestart } from '../part-d/restart-before-confirmation.ts';
import { invariants } from '../rules.ts';
import {
  answerTo,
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
import { expectMoveAfterLongLogCut } from './lost-patience.ts';

const moving = { work: 'corbett-2012', section: '2.2 Directories and Placement' };

const G1 = ['s1', 's2'];
const G2 = ['s3', 's4'];
const KEY = 'a';
const SHARD = shardOf(KEY);
const LATE_MS = 3000;

/** Messages that are sent until the next `heal` take `LATE_MS`. */
function delay(cluster: Store, senders: readonly NodeId[], receivers: readonly NodeId[]): void {
  for (const from of senders) {
    for (const to of receivers)
      cluster.inject({ kind: 'link', from, to, delayMs: LATE_MS, atMs: cluster.nowMs });
  }
}

function cut(cluster: Store, senders: readonly NodeId[], receivers: readonly NodeId[]): void {
  for (const from of senders) for (const to of receivers) cluster.cutOneWay(from, to);
}

/** Makes two groups, of which g1 has `SHARD`, and writes the value to `KEY`. */
async function storeWith(subject: Subject<ShardedStore>, value: string): Promise<Store> {
  const cluster = store(subject, { groups: 2, clients: 2, invariants });
  await settled(cluster, await ask(cluster, join('g1', 'g2')));
  await settled(cluster, await ask(cluster, move(SHARD, 'g1')));
  await done(cluster, put(KEY, value));
  return cluster;
}

/** Moves the shard to g2 and back, and appends 2 and 3. The messages of `slow` from the first move are still under way afterwards. */
async function thereAndBack(cluster: Store, slow: NodeId): Promise<void> {
  delay(cluster, [slow], G1.includes(slow) ? G2 : G1);
  const there = await ask(cluster, move(SHARD, 'g2'));
  await cluster.runFor(500);
  cluster.heal();
  await settled(cluster, there);
  await done(cluster, append(KEY, '2'));
  await settled(cluster, await ask(cluster, move(SHARD, 'g1')));
  await done(cluster, append(KEY, '3'));
}

/** For runs without restarts: a server that restarts repeats its old outputs. */
function expectNoOldServing(cluster: Store): void {
  const stopped = new Map<NodeId, number>();
  for (const act of cluster.acts) {
    if (act.kind !== 'output' || act.output === 'configuration' || act.data.shard !== SHARD)
      continue;
    if (act.output === 'stops') stopped.set(act.node, act.data.number);
    const last = stopped.get(act.node) ?? 0;
    cluster.expect(
      act.data.number >= last,
      `${act.node} gave shard ${SHARD} away in configuration ${last}, and now serves it as of configuration ${act.data.number}`,
      act,
    );
  }
}

/** The copy of an append arrives when its client has gone on to another shard of the same group. */
async function expectOnceAfterOtherShard(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1']);
  await doneWithLateCopy(cluster, append(KEY, '2'), LATE_MS / 3);
  await done(cluster, put('b', '1'));
  await cluster.runFor(LATE_MS / 3);
  const why = `c1 appended 2 once, and then wrote to shard ${shardOf('b')}. Afterwards a copy of the append arrived`;
  await expectValue(cluster, KEY, '12', why, 'c1', (result) =>
    result === '122'
      ? 'A command for one shard must not remove the number that the client has in another shard. That number marks a late copy as old.'
      : undefined,
  );
}

export const lateCommand = labTest<ShardedStore>({
  id: 'B8',
  title: 'a late copy of a command has no effect, and a retry gets the first result',
  reading: { work: 'lee-2015', section: 'completion record durability' },
  guide:
    'Perform a command only if its number is higher than the last one of its client. Answer a retry with the stored result: the key may have changed since.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 2, invariants });
    await ask(cluster, join('g1'));
    await done(cluster, put(KEY, '1'));
    await doneWithLateCopy(cluster, append(KEY, '2'), LATE_MS);
    await done(cluster, append(KEY, '3'));
    await cluster.runFor(LATE_MS);
    await expectValue(
      cluster,
      KEY,
      '123',
      'c1 appended 2 once, and a copy of that command arrived after its next one',
    );
    cut(cluster, G1, ['c1']);
    const retried = cluster.request('c1', append(KEY, '4'));
    await cluster.runFor(100);
    await done(cluster, append(KEY, '5'), { client: 'c2' });
    cluster.heal();
    await answerTo(cluster, retried);
    expectLinearizable(cluster);
    await expectOnceAfterOtherShard(subject);
  },
});

export const lateShard = labTest<ShardedStore>({
  id: 'C15',
  title: 'a late copy of a shard from an earlier move is ignored',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'Send the number of the configuration with the data of a shard. Compare it when the data come out of the log.',
  run: async (subject) => {
    for (const slow of G1) {
      const cluster = await storeWith(subject, '1');
      await thereAndBack(cluster, slow);
      for (const group of ['g2', 'g1'])
        await settled(cluster, await ask(cluster, move(SHARD, group)));
      // The new data are as slow as the old ones, so the old ones arrive first.
      delay(cluster, G1, G2);
      await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(LATE_MS);
      cluster.heal();
      await expectValue(
        cluster,
        KEY,
        '123',
        `the shard moved to g2 three times, and the messages of ${slow} from the first move arrived during the last`,
      );
      expectNoOldServing(cluster);
    }
  },
});

const notInTheLog = labTest<ShardedStore>({
  id: 'D5',
  title: 'a shard is kept while the new group cannot write it to its log',
  reading: moving,
  guide:
    'Confirm a shard when its data come out of the log, not when their message arrives. The old group deletes the only copy when it gets the confirmation.',
  run: async (subject) => {
    const cluster = await storeWith(subject, '1');
    cut(cluster, G1, G2);
    await ask(cluster, move(SHARD, 'g2'));
    await cluster.runFor(500);
    cluster.heal();
    cut(cluster, G2, [LOG]);
    await cluster.runFor(1000);
    stop(cluster, 'g2');
    await cluster.runFor(100);
    cluster.heal();
    start(cluster, 'g2');
    await expectValue(
      cluster,
      KEY,
      '1',
      `g2 could not reach its log while shard ${SHARD} moved to it, and then restarted`,
    );
    await expectMoveAfterLongLogCut(subject);
  },
});

const lateConfirmation = labTest<ShardedStore>({
  id: 'D6',
  title: 'a late confirmation of an earlier move deletes nothing',
  reading: moving,
  guide:
    'A confirmation names a shard and the number of a configuration. Delete a copy only if both match.',
  run: async (subject) => {
    for (const slow of G2) {
      const cluster = await storeWith(subject, '1');
      await thereAndBack(cluster, slow);
      cut(cluster, G1, G2);
      await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(LATE_MS);
      cluster.heal();
      await expectValue(
        cluster,
        KEY,
        '123',
        `the shard moved to g2 twice, and the messages of ${slow} from the first move arrived during the second`,
      );
    }
  },
});

const lostConfirmation = labTest<ShardedStore>({
  id: 'D7',
  title: 'every server deletes a moved shard, also after a lost confirmation or a restart',
  reading: moving,
  guide:
    'Ask the new group until it confirms, and let it confirm each time. Put the confirmation into the log, so that every server deletes the shard.',
  run: async (subject) => {
    const value = 'v'.repeat(50_000);
    const cluster = await storeWith(subject, value);
    // The key ad is in the same shard. A group may keep the last answer of each client, so that answer has to be short.
    await done(cluster, put('ad', '1'));
    const expectDeleted = async (after: string): Promise<void> => {
      await cluster.runFor(MOVED_WITHIN_MS);
      for (const server of G1) {
        const size = sizeOf(cluster.inspect(server));
        cluster.expect(
          size < value.length,
          `shard ${SHARD} has moved to g2 with a value of ${value.length} characters. ${server} of g1 still keeps ${size} characters, ${MOVED_WITHIN_MS} ms after ${after}`,
          cluster.outputs('stops').findLast(({ node }) => node === server),
        );
      }
    };
    await settled(cluster, await ask(cluster, move(SHARD, 'g2')));
    cut(cluster, G2, G1);
    await cluster.runFor(500);
    cluster.heal();
    await expectDeleted('the links from g2 to g1 healed');
    stop(cluster, 'g1');
    start(cluster, 'g1');
    await expectDeleted('its restart');
    await expectDeletedAfterRestart(subject);
  },
});

export const confirmations: readonly LabTest[] = [notInTheLog, lateConfirmation, lostConfirmation];
