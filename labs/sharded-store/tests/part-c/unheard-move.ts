// Scenes in which a command or the data of a shard reach the new group before the configuration does.

import { explainedTest, labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, MASTERS } from '../../given.ts';
import { endedSending } from '../causes/ended-sending.ts';
import { cutGroups, KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import {
  answerTo,
  append,
  ask,
  done,
  expectValue,
  get,
  join,
  leave,
  move,
  put,
  store,
} from '../store.ts';

/** Within this time, most groups take a configuration over, and most clients try both servers of a group. */
const STEP_MS = 400;

/** g2 is still in configuration 0 when a get comes. */
async function expectNoEmptyAnswer(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { groups: 2, clients: 2, invariants });
  cutGroups(cluster, MASTERS, 'g2');
  await ask(cluster, join('g1'));
  await done(cluster, put(KEY, '1'));
  for (const change of [join('g2'), leave('g1')]) await ask(cluster, change);
  const asked = cluster.request('c2', get(KEY));
  await cluster.runFor(STEP_MS);
  cluster.heal();
  await cluster.runFor(STEP_MS);
  const result = await answerTo(cluster, asked, ': g2 hears the masters again');
  cluster.expect(
    result === '1',
    `c1 wrote 1 to ${KEY} at g1, and shard ${SHARD} was moved to g2. Then c2 was asked for get ${KEY}, and it answers '${result}'. g2 had not heard from a master yet`,
    asked,
    'A group in configuration 0 may only be behind: the key may have a value at another group. Give no result for a shard that the group does not serve.',
  );
}

/** If g1 sends the shard unasked, only s3 gets it, and before the configuration. s3 cannot append at that time. */
async function expectDataFromTheLog(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2'], 2);
  await cluster.runFor(STEP_MS);
  cutGroups(cluster, MASTERS, 'g2');
  for (const server of ['s1', 's2']) cluster.cutOneWay(server, 's4');
  cluster.cutOneWay('s3', LOG);
  await ask(cluster, move(SHARD, 'g2'));
  await cluster.runFor(STEP_MS);

  cluster.heal();
  cutGroups(cluster, 'g1', 'g2');
  cluster.cutOneWay('s3', LOG);
  const asked = cluster.request('c2', append(KEY, '2'));
  await cluster.runFor(STEP_MS);

  cluster.heal();
  cutGroups(cluster, 'g1', 'g2');
  await cluster.runFor(STEP_MS);
  cluster.crash('s3');
  cluster.restart('s3');
  cluster.heal();
  const story = `shard ${SHARD} was moved to g2, which heard of that late. Until then, only s3 of g2 heard from g1, and its entries were lost. c2 appended 2, and s3 restarted`;
  await answerTo(cluster, asked, `: ${story}`);
  await expectValue(cluster, KEY, '12', story, 'c2');
}

export const unheardMove = explainedTest(
  labTest<ShardedStore>({
    id: 'C45',
    title: 'a command or a shard may reach a group before its configuration does',
    reading: { work: 'chang-2006', section: '5.3 Tablet Serving' },
    guide:
      'A server may ignore data that come early, or keep them. If it keeps them, it still serves the shard and confirms it only when the data have come out of the log.',
    run: async (subject) => {
      await expectNoEmptyAnswer(subject);
      await expectDataFromTheLog(subject);
    },
  }),
  endedSending,
);
