// A scene of D14: the confirmation of a move comes when the shard is back at its old group.

import type { Subject } from '@netsplit/harness';
import type { Done, ShardedStore } from '../../contract.ts';
import { groupOf, LOG } from '../../given.ts';
import { alone, arrivals, group } from '../causes/traffic.ts';
import { names } from '../causes/withheld-shard.ts';
import { cutGroups, KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { answerTo, append, ask, get, move } from '../store.ts';

const STEP_MS = 600;

export async function expectServedShardKept(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2', 'g3'], 2);
  const loseAnswers = (): void => {
    for (const server of cluster.nodesOf('server')) cluster.cutOneWay(server, 'c1');
  };
  const first = { shard: SHARD, number: (await moveTo(cluster, 'g2')).number };
  cutGroups(cluster, 'g1', 'g2');
  cutGroups(cluster, 'g2', 'g1');
  await ask(cluster, move(SHARD, 'g3'));
  const { number } = await ask(cluster, move(SHARD, 'g1'));
  await cluster.runFor(2 * STEP_MS);
  const back = cluster
    .outputs('serves')
    .find(({ node, data }) => groupOf(node) === 'g1' && data.number === number);
  // A group may put off the next configuration until it has its confirmation. Then none comes late.
  if (back === undefined) return;
  loseAnswers();
  const asked = cluster.request('c1', append(KEY, '2'));
  await cluster.runFor(STEP_MS);
  const probe = cluster.request('c2', get(KEY));
  await cluster.runFor(STEP_MS);
  // The commands may wait for the confirmation, too. Parts B and C judge a result that is wrong before it.
  if ((probe.response as Done | undefined)?.result !== '12') return;
  const healedAt = cluster.eventCount;
  cluster.heal();
  loseAnswers();
  await cluster.runFor(STEP_MS);
  cluster.heal();
  await answerTo(cluster, asked, ': its answers were lost for a while');
  const read = cluster.request('c2', get(KEY));
  const result = await answerTo(cluster, read);
  if (result === '12') return;
  const entry = arrivals(cluster, alone(LOG), group(cluster, 'g1')).find(
    ({ event, message }) =>
      event > healedAt && names((message as { entries: unknown }).entries, first),
  );
  cluster.expect(
    false,
    `c2 answers '${result}' to get ${KEY}, and '12' is right. Shard ${SHARD} moved from g1 to g2 in configuration ${first.number}, and came back by way of g3 (#${back.event}) before g2 could confirm that move. c1 appended 2, got no answer, and kept trying. The key held '12' until g1 and g2 reached each other again${entry === undefined ? '' : `. At #${entry.event}, an entry about that first move came out of the log`}`,
    entry ?? read,
    'A confirmation deletes only the old copy. The group may serve the same shard again by then, so leave its keys and its stored answers alone. Without the answers, a retry is performed a second time.',
  );
}
