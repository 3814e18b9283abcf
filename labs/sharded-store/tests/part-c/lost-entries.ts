import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { arrival } from '../arrival.ts';
import { cutFromLog, cutGroups, SHARD, storeWithShard } from '../one-shard.ts';
import { ask, move, type Store } from '../store.ts';
import { expectDataFromOtherServer } from './lost-sender.ts';

const CUT_MS = 300;

async function loseEntries(cluster: Store, group: string): Promise<void> {
  cutFromLog(cluster, group);
  await cluster.runFor(CUT_MS);
  cluster.heal();
}

export const lostEntries = labTest<ShardedStore>({
  id: 'C35',
  title: 'a shard moves although entries with the configuration or with its data are lost',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'Any entry may be lost on its way to the log. Append a configuration or the data of a shard again until they come out of the log.',
  run: async (subject) => {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    const there = await ask(cluster, move(SHARD, 'g2'));
    await loseEntries(cluster, 'g1');
    await arrival(
      cluster,
      there,
      `g1 could not reach its log for ${CUT_MS} ms when that configuration was made`,
    );
    cutGroups(cluster, 'g2', 'g1');
    const back = await ask(cluster, move(SHARD, 'g1'));
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await loseEntries(cluster, 'g1');
    await arrival(
      cluster,
      back,
      `g1 could not reach its log for ${CUT_MS} ms when the data could first come`,
    );
    await expectDataFromOtherServer(subject);
  },
});
