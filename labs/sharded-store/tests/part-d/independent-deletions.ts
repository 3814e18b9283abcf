// Scenes in which g1 has to delete its copy of a shard, while other moves wait for a group that is down.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { shardOf } from '../../given.ts';
import { sizeOf } from '../memory.ts';
import { cutGroups, moveTo, SHARD } from '../one-shard.ts';
import { invariants } from '../part-b.ts';
import {
  ask,
  done,
  join,
  keysOf,
  move,
  MOVED_WITHIN_MS,
  put,
  settled,
  stop,
  store,
} from '../store.ts';
import { expectDeleted, storeWithLongValue } from './leftover-copies.ts';

/** Up to ten shards have a value of this size. Longer values would slow the test down. */
const SIZE = 4000;

const advice =
  'Confirm and delete each shard for itself, not only the first or the last one. A group that waits for another shard still asks for confirmations, gives them and follows them.';

async function expectDeletedInSameChange(
  subject: Subject<ShardedStore>,
  first: readonly string[],
  down: string,
): Promise<void> {
  const cluster = store(subject, { groups: 3, clients: 1, invariants });
  const before = await ask(cluster, join(...first));
  await settled(cluster, before);
  // `assign` chooses the shards that move, so each one gets a long value, and then a short last answer.
  for (const key of keysOf('g1', before)) {
    await done(cluster, put(key, 'v'.repeat(SIZE)));
    await done(cluster, put(`${key}d`, '1'));
  }
  const kept = sizeOf(cluster.inspect('s1'));
  stop(cluster, down);
  const after = await ask(cluster, join('g2', 'g3'));
  const to = down === 'g2' ? 'g3' : 'g2';
  const shard = keysOf('g1', before)
    .map(shardOf)
    .find((one) => after.shards[one] === to);
  if (shard === undefined) return;
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `s1 kept ${kept} characters. Configuration ${after.number} moves shard ${shard} from g1 to ${to}. It also moves shards ${first.includes(down) ? 'from' : 'to'} ${down}, which is down`,
    withinMs: 2 * MOVED_WITHIN_MS,
    limit: kept - SIZE / 2,
    size: SIZE,
    shard,
    advice,
  });
}

async function expectDeletedInNextChange(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithLongValue(subject, ['g1', 'g2', 'g3']);
  const other = (await moveTo(cluster, 'g2')).shards.indexOf('g3');
  cutGroups(cluster, 'g2', 'g1');
  stop(cluster, 'g3');
  await ask(cluster, move(other, 'g1'));
  await cluster.runFor(200);
  cluster.heal();
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `shard ${SHARD} moved from g1 to g2. While g2 did not reach g1, the next configuration gave g1 a shard of g3, which is down. Then the network healed`,
    withinMs: 2 * MOVED_WITHIN_MS,
    advice,
  });
}

export async function expectIndependentDeletions(subject: Subject<ShardedStore>): Promise<void> {
  await expectDeletedInSameChange(subject, ['g1', 'g3'], 'g3');
  for (const down of ['g2', 'g3']) await expectDeletedInSameChange(subject, ['g1'], down);
  await expectDeletedInNextChange(subject);
}
