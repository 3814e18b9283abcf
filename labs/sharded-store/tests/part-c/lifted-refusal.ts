// A scene of C6: a command that a group has refused is performed when the shard comes back.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, MASTERS, serversOf } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { whyUnanswered } from '../causes/stall.ts';
import { KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { ANSWER_WITHIN_MS, append, ask, expectValue, move, type Store } from '../store.ts';

/** Within this time, most groups append a configuration, and most clients try both servers of a group. */
const NOTICED_MS = 400;

function leaveClientWithOldGroup(cluster: Store): void {
  for (const group of [MASTERS, 'g2'])
    for (const node of serversOf(group, cluster.nodes)) cluster.cutOneWay('c1', node);
}

export async function expectServedAfterRefusal(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  leaveClientWithOldGroup(cluster);
  for (const server of serversOf('g1', cluster.nodes))
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[LOG, server]] });
  const moved = await ask(cluster, move(SHARD, 'g2'));
  await cluster.runFor(NOTICED_MS);
  const asked = cluster.request('c1', append(KEY, '2'));
  await cluster.runFor(NOTICED_MS);
  cluster.heal();
  leaveClientWithOldGroup(cluster);
  await arrival(cluster, moved, 'g1 was behind its log for a while');
  await moveTo(cluster, 'g1');
  cluster.heal();
  const why = `the append of 2 came out of the log of g1 after shard ${SHARD} had left for g2. Then the shard came back`;
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c1 has an answer: ${why}`,
    cause: () => ({
      sentence: `c1 has not answered ${asked.id}`,
      at: asked,
      advice:
        'A refusal is no result, so do not store it. When the shard is back, the next try of the same command goes through the log and is performed.',
      ...whyUnanswered(cluster, asked),
    }),
  });
  await expectValue(cluster, KEY, '12', why, 'c1', (result) =>
    result.startsWith('122')
      ? 'The append was performed more than once. A client keeps the number of its command after a refusal or a new configuration, and onEntry performs each number once.'
      : undefined,
  );
}
