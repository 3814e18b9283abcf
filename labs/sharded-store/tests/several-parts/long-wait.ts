// Steps for scenes in which minutes pass. They catch records that expire, and nodes that drop a rule when they have waited long.

import { LONG_PAUSE, type Operation, pauseAll, type Subject } from '@netsplit/harness';
import type { Done, ShardedStore } from '../../contract.ts';
import type { Command } from '../../given.ts';
import { whyUnanswered } from '../causes/stall.ts';
import { KEY, moveTo } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import { ask, done, join, put, settled, type Store, store } from '../store.ts';
import { told } from '../told.ts';

/** Code that counts its ticks or tries does not notice a pause, so the nodes run for this time first. */
const RUNNING_MS = 32_000;
const RESUMED_MS = 500;

export const LONG_WAIT_MS = RUNNING_MS + LONG_PAUSE.forMs + RESUMED_MS;

/** The time to recover. A node may wait between two tries for as long as it has waited so far. */
export const AFTER_LONG_WAIT_MS = 420_000;

/** Lets `LONG_WAIT_MS` pass. */
export async function longWait(cluster: Store): Promise<void> {
  await cluster.runFor(RUNNING_MS);
  await pauseAll(cluster);
  await cluster.runFor(RESUMED_MS);
}

/** Makes a cluster that has enough events for a long wait. */
export function lastingStore(subject: Subject<ShardedStore>, groups = 0, clients = 0): Store {
  return store(subject, { groups, clients, invariants, maxEvents: LONG_PAUSE.maxEvents });
}

/** Makes a lasting store with two clients, gives `SHARD` to g1, and writes 1 to `KEY`. */
export async function lastingShard(
  subject: Subject<ShardedStore>,
  groups: readonly string[],
): Promise<Store> {
  const cluster = lastingStore(subject, groups.length, 2);
  await settled(cluster, await ask(cluster, join(...groups)));
  await moveTo(cluster, 'g1');
  await done(cluster, put(KEY, '1'));
  return cluster;
}

/** Runs the cluster after a long wait until a client has answered, and returns the result. */
export async function resultAtLast(
  cluster: Store,
  asked: Operation<ShardedStore>,
  story: string,
  advice?: string,
): Promise<string> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: AFTER_LONG_WAIT_MS,
    what: `${asked.node} answers ${told(asked.request as Command)}: ${story}`,
    cause: () => {
      const cause = whyUnanswered(cluster, asked);
      return cause && { ...cause, ...(advice === undefined ? {} : { advice }) };
    },
  });
  return (asked.response as Done).result;
}
