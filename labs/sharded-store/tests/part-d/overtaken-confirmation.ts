// Scenes in which later moves overtake the confirmation of the move from g1 to g2.

import { labTest, type Subject } from '@netsplit/harness';
import type { MasterRequest, ShardedStore } from '../../contract.ts';
import { cutFromLog, cutGroups, moveTo, SHARD } from '../one-shard.ts';
import { ask, leave, move, MOVED_WITHIN_MS } from '../store.ts';
import { toldRequest } from '../told.ts';
import { expectDeleted, storeWithLongValue } from './leftover-copies.ts';

/** The last change must not leave the shard at g1. */
async function expectDeletedAfter(
  subject: Subject<ShardedStore>,
  changes: readonly MasterRequest[],
): Promise<void> {
  const cluster = await storeWithLongValue(subject, ['g1', 'g2', 'g3']);
  await moveTo(cluster, 'g2');
  cutGroups(cluster, 'g1', 'g2');
  cutGroups(cluster, 'g2', 'g1');
  for (const change of changes) await ask(cluster, change);
  // These moves need not end: a group may put off the next configuration until it has its confirmation.
  await cluster.runFor(250 * changes.length);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `shard ${SHARD} moved from g1 to g2. While the groups were cut apart, m1 was asked: ${changes.map(toldRequest).join(', ')}. Then the network healed`,
    withinMs: (changes.length + 1) * MOVED_WITHIN_MS,
  });
}

/** g2 confirms two moves, and the first entry of each server of g1 is lost. */
async function expectDeletedOutOfOrder(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithLongValue(subject);
  const other = (await moveTo(cluster, 'g2')).shards.indexOf('g1');
  // Otherwise each confirmation may come twice.
  cluster.crash('s4');
  cutGroups(cluster, 'g2', 'g1');
  await ask(cluster, move(other, 'g2'));
  await cluster.runFor(200);
  cluster.heal();
  cutFromLog(cluster, 'g1');
  await cluster.runFor(200);
  cluster.heal();
  const entries = { kind: 'rule', atMs: cluster.nowMs, message: 'append-to-log' } as const;
  for (const from of ['s1', 's2']) cluster.inject({ ...entries, from, nth: 1, verdict: 'drop' });
  await cluster.runFor(100);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `shard ${SHARD} moved from g1 to g2, and s4 crashed. While g2 did not reach g1, shard ${other} was moved to g2, too. Then the network lost entries of g1 for a while, and healed`,
    withinMs: 2 * MOVED_WITHIN_MS,
  });
}

export const overtakenConfirmation = labTest<ShardedStore>({
  id: 'D22',
  title:
    'the old copy is deleted although later moves of the same shard or groups overtake its confirmation',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide:
    'A group confirms every past move of a shard, not only the latest, and also to a group that has left. The old group follows a confirmation even after that of a later move.',
  run: async (subject) => {
    for (const route of [
      ['g3', 'g2'],
      ['g3', 'g1', 'g3'],
    ])
      await expectDeletedAfter(
        subject,
        route.map((group) => move(SHARD, group)),
      );
    await expectDeletedAfter(subject, [leave('g1')]);
    await expectDeletedOutOfOrder(subject);
  },
});
