// Scenes in which a node gets no answer for a long time, and has to go on asking.

import { labTest, type Operation } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, serversOf, TICK_MS } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { cutGroups, KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { AFTER_OUTAGE_MS, outage, OUTAGE_MS } from '../outage.ts';
import { invariants } from '../rules.ts';
import { whyUnanswered } from '../causes/stall.ts';
import {
  append,
  ask,
  done,
  expectValue,
  join,
  move,
  start,
  stop,
  type Store,
  store,
} from '../store.ts';
import {
  expectMoveAfterLongCut,
  expectNoOldConfiguration,
  expectNoOldValue,
} from './lost-patience.ts';

function answerAfter(cluster: Store, asked: Operation<ShardedStore>, what: string): Promise<void> {
  return cluster.runUntil(() => asked.answered, {
    withinMs: AFTER_OUTAGE_MS,
    what,
    cause: () => whyUnanswered(cluster, asked),
  });
}

export const patientMaster = labTest<ShardedStore>({
  id: 'A17',
  title: 'a master waits for the log however long it takes, and then answers',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide: 'Append a request again until it comes back. Do not limit the number of tries.',
  run: async (subject) => {
    const cluster = store(subject, { invariants });
    await ask(cluster, join('g1'));
    cluster.crash(LOG);
    const asked = cluster.request('m1', join('g2'));
    await cluster.runFor(OUTAGE_MS);
    cluster.restart(LOG);
    await answerAfter(
      cluster,
      asked,
      `m1 answers join g2: the log was down for ${OUTAGE_MS} ms, and is up again`,
    );
    await expectNoOldConfiguration(subject);
  },
});

export const patientClient = labTest<ShardedStore>({
  id: 'B12',
  title: 'a client waits for its group however long it takes, and then answers',
  reading: { work: 'chang-2006', section: '5.3 Tablet Serving' },
  guide: 'Send a command again until it is answered. Do not limit the number of tries.',
  run: async (subject) => {
    const cluster = store(subject, { groups: 1, clients: 1, invariants });
    await ask(cluster, join('g1'));
    await done(cluster, append('a', '1'));
    stop(cluster, 'g1');
    const asked = cluster.request('c1', append('a', '2'));
    await cluster.runFor(OUTAGE_MS);
    start(cluster, 'g1');
    await answerAfter(
      cluster,
      asked,
      `c1 answers a ← a + 2: g1 was down for ${OUTAGE_MS} ms, and is up again`,
    );
    await expectValue(cluster, 'a', '12', 'c1 appended 2 once, while g1 was down');
    await expectNoOldValue(subject);
  },
});

export const patientGroups = labTest<ShardedStore>({
  id: 'C36',
  title: 'a shard and its answers still move after the groups were cut apart for long',
  reading: { work: 'lee-2015', section: 'retry rendezvous' },
  guide:
    'Nothing in a move may expire. Ask for the data until they come, keep them until the new group has them, and keep the last answer of each client however old it is.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    for (const server of serversOf('g1', cluster.nodes)) cluster.cutOneWay(server, 'c1');
    const asked = cluster.request('c1', append(KEY, '2'));
    await cluster.runFor(4 * TICK_MS);
    cutGroups(cluster, 'g1', 'g2');
    cutGroups(cluster, 'g2', 'g1');
    const moved = await ask(cluster, move(SHARD, 'g2'));
    await cluster.runFor(6 * TICK_MS);
    await outage(cluster);
    const story = `g1 and g2 were cut apart for ${OUTAGE_MS} ms, and the network has healed`;
    await arrival(cluster, moved, story, AFTER_OUTAGE_MS);
    await answerAfter(cluster, asked, `c1 answers ${KEY} ← ${KEY} + 2: ${story}`);
    await expectValue(
      cluster,
      KEY,
      '12',
      `c1 appended 2 once, and repeated that command at g2 after ${OUTAGE_MS} ms`,
    );
    await expectMoveAfterLongCut(subject);
  },
});
