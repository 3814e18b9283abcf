// Scenes in which there seems to be nothing to do: a shard has no keys, a group has no shards, or a change moves no shard.

import { explained, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { TICK_MS } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { earlyServes } from '../causes/early-serves.ts';
import { moveTo, SHARD } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import {
  ask,
  expectFilled,
  fill,
  join,
  leave,
  move,
  MOVED_WITHIN_MS,
  settled,
  type Store,
  store,
} from '../store.ts';

const reading = { work: 'chang-2006', section: '5.2 Tablet Assignment' };

const emptyShard = labTest<ShardedStore>({
  id: 'C33',
  title: 'a shard without keys moves like any other',
  reading,
  guide:
    'The new group cannot know that a shard is empty. So the old group has to keep it and send it, even if nobody has written to it.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, invariants });
    const first = await ask(cluster, join('g1', 'g2'));
    await settled(cluster, first);
    const moved = await ask(cluster, move(SHARD, first.shards[SHARD] === 'g1' ? 'g2' : 'g1'));
    await arrival(cluster, moved, 'nobody has written to the shard');
  },
});

async function takeAllShardsFromSecond(cluster: Store): Promise<void> {
  const { shards } = await ask(cluster, join('g1', 'g2'));
  for (const shard of shards.keys()) if (shards[shard] === 'g2') await moveTo(cluster, 'g1', shard);
}

/** To a group without shards, a shard whose group is gone may look like one that never had a group. */
async function expectDataOfLastOwner(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { groups: 2, clients: 1, invariants });
  await takeAllShardsFromSecond(cluster);
  await fill(cluster);
  await settled(cluster, await ask(cluster, leave('g1')));
  await expectFilled(cluster, 'c1 wrote it while g1 had all shards and g2 had none. Then g1 left');
}

const emptyGroup = labTest<ShardedStore>({
  id: 'C34',
  title: 'a group goes on when it has no shards, and when a configuration moves none',
  reading,
  guide:
    'A group without shards has to ask for the next configuration, too. And it has to take each configuration, even one whose shards are the same as before.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 2, invariants });
    await takeAllShardsFromSecond(cluster);
    await cluster.runFor(4 * TICK_MS);
    await ask(cluster, leave('g2'));
    const joined = await ask(cluster, join('g2'));
    const last = await ask(cluster, leave('g1'));
    const story =
      'moves took all shards from g2. Then g2 left, which moved no shard, and joined again. Then g1 left';
    // The shard went to g2 when g2 joined, or when g1 left.
    const moved = joined.shards[SHARD] === 'g2' ? joined : last;
    await arrival(cluster, moved, story, 3 * MOVED_WITHIN_MS);
    await expectDataOfLastOwner(subject);
  },
});

export const idleMoves: readonly LabTest[] = [emptyShard, ...explained([emptyGroup], earlyServes)];
