import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { ask, expectValue, move, query, stop } from '../store.ts';

/** A new client learns a configuration that g1 cannot take yet, and asks for a shard that stays at g1. */
export async function expectServedWhileBehind(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2'], 2);
  const other = (await ask(cluster, query())).shards.indexOf('g2');
  stop(cluster, 'g2');
  await ask(cluster, move(other, 'g1'));
  const { number } = await ask(cluster, move(other, 'g2'));
  await cluster.runFor(200);
  const why = `g1 waits for shard ${other} from g2, which is down. Shard ${SHARD} stays at g1, so g1 has to serve it, also to a client that knows configuration ${number} already`;
  await expectValue(cluster, KEY, '1', why, 'c2');
}
