import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { whyNotMoved } from '../causes/stall.ts';
import { ask, expectValue, move, MOVED_WITHIN_MS, query, start, stop } from '../store.ts';

export const crossingMoves = labTest<ShardedStore>({
  id: 'C27',
  title: 'a group hands out a shard of an old move while it waits for a shard itself',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'g2 cannot go on before it has what g1 gave away several configurations ago. Hand out every copy that you keep, however old it is, and also while you wait for a shard.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    const { shards } = await ask(cluster, query());
    const others = [...shards.keys()].filter((shard) => shards[shard] === 'g1' && shard !== SHARD);
    const toSecond = [SHARD, ...others.slice(0, 2)];
    const toFirst = shards.indexOf('g2');
    stop(cluster, 'g2');
    for (const shard of toSecond) await ask(cluster, move(shard, 'g2'));
    const last = await ask(cluster, move(toFirst, 'g1'));
    await cluster.runFor(600);
    start(cluster, 'g2');
    const why = `while g2 was down, shards ${toSecond.join(', ')} were moved from g1 to g2, and then shard ${toFirst} from g2 to g1`;
    await cluster.runUntil(
      () => cluster.outputs('serves').some(({ data }) => data.number === last.number),
      {
        withinMs: (toSecond.length + 1) * MOVED_WITHIN_MS,
        what: `g1 has output 'serves' for shard ${toFirst} in configuration ${last.number}: ${why}`,
        cause: () => whyNotMoved(cluster, toFirst),
      },
    );
    await expectValue(cluster, KEY, '1', why);
  },
});
