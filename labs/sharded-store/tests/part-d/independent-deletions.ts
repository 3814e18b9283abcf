// g1 has to delete its copy of a shard, while the next change waits for a group that is down.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { cutGroups, moveTo, SHARD } from '../one-shard.ts';
import { ask, move, MOVED_WITHIN_MS, stop } from '../store.ts';
import { expectDeleted, storeWithLongValue } from './leftover-copies.ts';

/** The move of the next change, and the advice for a deletion that it holds up. */
const STUCK_MOVES = [
  {
    from: 'g3',
    to: 'g1',
    advice:
      'A group that waits for another shard still asks for the confirmations of earlier moves, and follows them.',
  },
  {
    from: 'g1',
    to: 'g3',
    advice:
      'g1 keeps two copies, and the later one cannot be confirmed. Look after all copies, and not only after the latest one or those of the present configuration.',
  },
  {
    from: 'g3',
    to: 'g2',
    advice:
      'g2 waits for a shard of a later configuration, so it has had all shards of the earlier ones. Let it confirm those, also while it waits.',
  },
] as const;

export async function expectIndependentDeletions(subject: Subject<ShardedStore>): Promise<void> {
  for (const { from, to, advice } of STUCK_MOVES) {
    const cluster = await storeWithLongValue(subject, ['g1', 'g2', 'g3']);
    const other = (await moveTo(cluster, 'g2')).shards.indexOf(from);
    cutGroups(cluster, 'g2', 'g1');
    stop(cluster, 'g3');
    await ask(cluster, move(other, to));
    await cluster.runFor(200);
    cluster.heal();
    await expectDeleted(cluster, ['s1', 's2'], {
      story: `shard ${SHARD} moved from g1 to g2. While g2 did not reach g1, g3 went down, and the next configuration gave ${to} a shard of ${from}. Then the network healed`,
      withinMs: 2 * MOVED_WITHIN_MS,
      advice,
    });
  }
}
