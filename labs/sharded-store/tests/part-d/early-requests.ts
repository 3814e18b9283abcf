// Scenes in which g1 may be asked for a shard, while it keeps the only copy for another move.

import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { cutGroups, KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { ask, expectValue, join, leave, move, MOVED_WITHIN_MS } from '../store.ts';
import { toldRequest } from '../told.ts';

const SCENES = [
  // g3 asks for the same shard, two moves later.
  {
    groups: ['g1', 'g2', 'g3'],
    changes: [move(SHARD, 'g2'), move(SHARD, 'g1')],
    last: move(SHARD, 'g3'),
  },
  // g2 asks for the other shards of the same change.
  { groups: ['g1', 'g2'], changes: [leave('g1'), join('g1')], last: move(SHARD, 'g1') },
];

export const earlyRequests = labTest<ShardedStore>({
  id: 'D21',
  title: 'a request for a later move, or for another shard, neither deletes nor blocks a copy',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide:
    'A group may ask for a shard before the earlier moves of that shard have ended, and for several shards at once. So such a request confirms nothing. Keep each copy, and hand it out, until the group of its own move has the data.',
  run: async (subject) => {
    for (const { groups, changes, last } of SCENES) {
      const cluster = await storeWithShard(subject, groups);
      cutGroups(cluster, 'g1', 'g2');
      for (const change of changes) await ask(cluster, change);
      const final = await ask(cluster, last);
      await cluster.runFor(600);
      cluster.heal();
      const why = `g1 had shard ${SHARD}. While it could not send to g2, m1 was asked: ${[...changes, last].map(toldRequest).join(', ')}. Then the network healed`;
      await arrival(cluster, final, why, 3 * MOVED_WITHIN_MS);
      await expectValue(cluster, KEY, '1', why);
    }
  },
});
