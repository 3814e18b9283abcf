import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { serversOf } from '../../given.ts';
import { KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, start, stop } from '../store.ts';

/** The new group restarts between a move and a retry. The old group is down, so only the log has the answers. */
export async function expectOnceAfterRestart(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  for (const server of serversOf('g1', cluster.nodes)) cluster.cutOneWay(server, 'c1');
  for (const server of serversOf('g2', cluster.nodes)) cluster.cutOneWay('c1', server);
  const asked = cluster.request('c1', append(KEY, '2'));
  await cluster.runFor(100);
  await moveTo(cluster, 'g2');
  for (const group of ['g1', 'g2']) stop(cluster, group);
  await cluster.runFor(50);
  start(cluster, 'g2');
  cluster.heal();
  const result = await answerTo(cluster, asked, `: g2 has got shard ${SHARD}, and has restarted`);
  cluster.expect(
    result === '12',
    `c1 put 1 and appended 2 at g1, and the last answer was lost. Shard ${SHARD} moved to g2, and g2 restarted. It answers the retry with '${result}', and '12' is right`,
    asked,
    'A server that restarts has only its log. Put the answers into the entry with the data of the shard. Take them over in onEntry, each with its number and its result.',
  );
}
