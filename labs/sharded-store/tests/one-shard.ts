// Steps for scenes that follow one shard from group to group.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../contract.ts';
import { type Configuration, LOG, serversOf, shardOf } from '../given.ts';
import { invariants } from './rules.ts';
import { ask, done, join, move, put, settled, type Store, store } from './store.ts';

export const KEY = 'a';
/** Another key of `SHARD`. */
export const NEIGHBOUR = 'ad';
export const SHARD = shardOf(KEY);

/** Lets the groups join, gives `SHARD` to g1, and writes 1 to `KEY`. */
export async function storeWithShard(
  subject: Subject<ShardedStore>,
  groups: readonly string[],
  clients = 1,
): Promise<Store> {
  const cluster = store(subject, { groups: groups.length, clients, invariants });
  await settled(cluster, await ask(cluster, join(...groups)));
  await moveTo(cluster, 'g1');
  await done(cluster, put(KEY, '1'));
  return cluster;
}

/** Moves a shard, and waits until the group has it. */
export async function moveTo(cluster: Store, group: string, shard = SHARD): Promise<Configuration> {
  const configuration = await ask(cluster, move(shard, group));
  await settled(cluster, configuration);
  return configuration;
}

/** Cuts all links from the servers of one group to those of another. */
export function cutGroups(cluster: Store, sender: string, receiver: string): void {
  for (const from of serversOf(sender, cluster.nodes))
    for (const to of serversOf(receiver, cluster.nodes)) cluster.cutOneWay(from, to);
}

/** Cuts the links from the servers of a group to the log: their entries are lost. */
export function cutFromLog(cluster: Store, group: string): void {
  for (const server of serversOf(group, cluster.nodes)) cluster.cutOneWay(server, LOG);
}
