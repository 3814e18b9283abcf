// Scenes in which g1 keeps the only copy of a shard, and seems to have a reason to delete it.

import { explained, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { cutFromLog, cutGroups, KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import {
  ask,
  expectValue,
  join,
  leave,
  move,
  MOVED_WITHIN_MS,
  start,
  stop,
  type Store,
} from '../store.ts';
import { toldRequest } from '../told.ts';

const reading = { work: 'corbett-2012', section: '2.2 Directories and Placement' };

/** g2 has had the shard before, and knows the configuration that gives it to g3. */
async function expectKeptForAThirdGroup(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2', 'g3']);
  for (const group of ['g2', 'g1']) await moveTo(cluster, group);
  stop(cluster, 'g3');
  const moved = await ask(cluster, move(SHARD, 'g3'));
  await cluster.runFor(600);
  start(cluster, 'g3');
  const why = `shard ${SHARD} moved from g1 to g2 and back. Then it was moved to g3, which was down for 600 ms`;
  await arrival(cluster, moved, why, 4 * MOVED_WITHIN_MS);
  await expectValue(cluster, KEY, '1', why);
}

const keptAfterLeave = labTest<ShardedStore>({
  id: 'D19',
  title: 'a copy is kept until it is confirmed, whichever group leaves or joins',
  reading,
  guide:
    'Delete a copy only when the group of that very move confirms it: not on the word of an earlier owner, and not because either group leaves or joins again. A group that has left still goes through all its moves.',
  run: async (subject) => {
    for (const changes of [[leave('g2')], [leave('g1'), join('g1')]]) {
      const cluster = await storeWithShard(subject, ['g1', 'g2']);
      stop(cluster, 'g2');
      await ask(cluster, move(SHARD, 'g2'));
      for (const change of changes) await ask(cluster, change);
      const back = await ask(cluster, move(SHARD, 'g1'));
      await cluster.runFor(600);
      start(cluster, 'g2');
      const why = `while g2 was down, shard ${SHARD} was moved from g1 to g2. Then came ${changes.map(toldRequest).join(' and ')}, and the shard was given back to g1`;
      await arrival(cluster, back, why, 4 * MOVED_WITHIN_MS);
      await expectValue(cluster, KEY, '1', why);
    }
    await expectKeptForAThirdGroup(subject);
  },
});

/** g1 hears the confirmation, but its entry is lost. Afterwards g1 can only append it from memory. */
async function loseConfirmation(cluster: Store): Promise<void> {
  cutFromLog(cluster, 'g1');
  cutFromLog(cluster, 'g2');
  await cluster.runFor(200);
  cutGroups(cluster, 'g2', 'g1');
  await cluster.runFor(20);
  cluster.heal();
  cutGroups(cluster, 'g2', 'g1');
}

const confirmsTheOldMove = labTest<ShardedStore>({
  id: 'D20',
  title: 'a group that waits for a shard again confirms only the earlier move',
  reading,
  guide:
    'A confirmation has the number of the move that it confirms. The present configuration of its sender may be that of a later move, whose data are not in its log yet. A server that remembers a confirmation remembers that number, too.',
  run: async (subject) => {
    for (const isEntryLost of [false, true]) {
      const cluster = await storeWithShard(subject, ['g1', 'g2', 'g3']);
      await moveTo(cluster, 'g2');
      cutGroups(cluster, 'g1', 'g2');
      cutGroups(cluster, 'g2', 'g1');
      // A group may put off the next configuration until it has its confirmation, so these moves need not end yet.
      for (const group of ['g3', 'g1']) await ask(cluster, move(SHARD, group));
      const again = await ask(cluster, move(SHARD, 'g2'));
      await cluster.runFor(800);
      cluster.heal();
      if (isEntryLost) await loseConfirmation(cluster);
      cutFromLog(cluster, 'g2');
      await cluster.runFor(400);
      cluster.heal();
      const why = `shard ${SHARD} moved from g1 to g2. While the two were cut apart, it was moved to g3, to g1 and to g2 again. Then g2 could confirm the first move, but its entries were lost for ${isEntryLost ? '620 ms, and at first those of g1, too' : '400 ms'}`;
      await arrival(cluster, again, why, 3 * MOVED_WITHIN_MS);
      await expectValue(cluster, KEY, '1', why);
    }
  },
});

/** The advice on a stuck move says that the copy has to be kept. The guide adds why it may be gone. */
export const onlyCopy: readonly LabTest[] = explained<ShardedStore>(
  [keptAfterLeave, confirmsTheOldMove],
  (cluster, { advice }, { guide }) =>
    advice === undefined || cluster.outputs('stops').length === 0
      ? undefined
      : { advice: `${advice} ${guide}` },
);
