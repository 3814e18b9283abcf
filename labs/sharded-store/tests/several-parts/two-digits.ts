// Scenes in which an old configuration has a number of one digit, and the present one a number of two.

import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, shardOf } from '../../given.ts';
import { cutGroups, KEY, moveTo, SHARD, storeWithShard } from '../one-shard.ts';
import { append, ask, done, expectValue, move, query, type Store } from '../store.ts';

const OTHER_SHARD = shardOf('b');
const AS_NUMBERS =
  "Compare the numbers of configurations as numbers: as text, '9' comes after '11'.";

/** Makes two groups, of which g1 has `SHARD`, and moves another shard until the configuration has this number. */
async function storeAt(subject: Subject<ShardedStore>, number: number): Promise<Store> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  let latest = await ask(cluster, query());
  for (let left = number - latest.number; left > 0; left--)
    latest = await moveTo(cluster, latest.shards[OTHER_SHARD] === 'g1' ? 'g2' : 'g1', OTHER_SHARD);
  return cluster;
}

export const dataOfNinthMove = labTest<ShardedStore>({
  id: 'C28',
  title: 'data of configuration 9 are too old for configuration 11',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide: `First make C23 pass. ${AS_NUMBERS}`,
  run: async (subject) => {
    const cluster = await storeAt(subject, 8);
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['s3', LOG]] });
    await moveTo(cluster, 'g2');
    await moveTo(cluster, 'g1');
    // g1 performs this write. A copy that s3 holds back would repeat it on the old data, and hide the loss.
    await done(cluster, append(KEY, '2'));
    cutGroups(cluster, 'g1', 'g2');
    await ask(cluster, move(SHARD, 'g2'));
    await cluster.runFor(300);
    cluster.heal();
    await expectValue(
      cluster,
      KEY,
      '12',
      'the shard moved to g2 in configurations 9 and 11, and what s3 appended during the first move reached the log during the second',
    );
  },
});

export const confirmationFromNinth = labTest<ShardedStore>({
  id: 'D13',
  title: 'a server in configuration 9 does not confirm a move of configuration 11',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide: `First make D8 pass. ${AS_NUMBERS}`,
  run: async (subject) => {
    const cluster = await storeAt(subject, 9);
    cluster.cutOneWay(LOG, 's1');
    await moveTo(cluster, 'g2');
    await done(cluster, append(KEY, '2'));
    cluster.crash('s2');
    await ask(cluster, move(SHARD, 'g1'));
    await cluster.runFor(500);
    cluster.heal();
    cluster.restart('s2');
    await expectValue(
      cluster,
      KEY,
      '12',
      'the shard moved to g2 in configuration 10 and back in 11, while s1 stayed in 9. g2 had to keep the data until g1 had them',
    );
  },
});
