import { labTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { serversOf } from '../../given.ts';
import { cutGroups } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import { ask, expectFilled, fill, join, keysOf, start, stop, type Store, store } from '../store.ts';

/** Makes a cluster in which g1 has all shards, with a value in each. */
async function storeOfOneGroup(subject: Subject<ShardedStore>, groups: number): Promise<Store> {
  const cluster = store(subject, { groups, clients: 1, invariants });
  await ask(cluster, join('g1'));
  await fill(cluster);
  return cluster;
}

async function expectKeptForOtherGroup(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeOfOneGroup(subject, 3);
  stop(cluster, 'g2');
  const after = await ask(cluster, join('g2', 'g3'));
  await cluster.runFor(500);
  start(cluster, 'g2');
  const why =
    'one change moved shards from g1 to g2 and to g3. g2 was down for 500 ms, so g3 could confirm its shards first';
  await expectFilled(cluster, why, keysOf('g2', after));
}

async function expectKeptForSameGroup(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = await storeOfOneGroup(subject, 2);
  cutGroups(cluster, 'g1', 'g2');
  const after = await ask(cluster, join('g2'));
  await cluster.runFor(300);
  cluster.heal();
  // g2 has its configuration by now, so the next entry of each server is likely to have the data of a shard.
  for (const from of serversOf('g2', cluster.nodes)) {
    const entries = { kind: 'rule', atMs: cluster.nowMs, message: 'append-to-log', from } as const;
    cluster.inject({ ...entries, nth: 1, verdict: 'deliver' });
    cluster.inject({ ...entries, verdict: 'drop' });
  }
  await cluster.runFor(400);
  cluster.heal();
  const why =
    'one change moved five shards from g1 to g2. For 400 ms, only the first entry of each server of g2 reached the log';
  await expectFilled(cluster, why, keysOf('g2', after));
}

export const partialConfirmation = labTest<ShardedStore>({
  id: 'D17',
  title: 'the confirmation of one shard deletes no other shard of the same change',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide:
    'One change moves several shards, and they may arrive one by one. Delete a copy only if the confirmation names both its shard and its configuration.',
  run: async (subject) => {
    await expectKeptForOtherGroup(subject);
    await expectKeptForSameGroup(subject);
  },
});
