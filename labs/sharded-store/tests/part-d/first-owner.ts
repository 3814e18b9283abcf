// A scene of D3: a group gives away a shard that began empty there, and keeps others.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { moveTo, SHARD } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import { ask, join, MOVED_WITHIN_MS, settled, store } from '../store.ts';
import { expectDeleted, putLongValue } from './leftover-copies.ts';

export async function expectDeletedByFirstOwner(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { groups: 2, clients: 1, invariants });
  await settled(cluster, await ask(cluster, join('g1')));
  await putLongValue(cluster);
  await settled(cluster, await ask(cluster, join('g2')));
  await moveTo(cluster, 'g2');
  await expectDeleted(cluster, ['s1', 's2'], {
    story: `all shards began at g1. Then shard ${SHARD} moved to g2, and g1 kept some others`,
    withinMs: MOVED_WITHIN_MS,
    advice:
      'Find the field that still has the value. If it is the store of a shard that stayed, the shards of the first configuration share one Map: fill(new Map()) makes only one. Give each shard its own.',
  });
}
