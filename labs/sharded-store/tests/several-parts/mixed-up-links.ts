// Scenes of B16 and C31 for code that has several messages under way where one would do: commands of a client, or pieces of a shard.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, serversOf, shardOf } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { SHARD, storeWithShard } from '../one-shard.ts';
import { append, ask, expectValue, LOSSY_WITHIN_MS, move, type Store } from '../store.ts';

const MIXED_MS = 1000;
const MIXED = 'were lost, repeated and reordered';

/** So many keys of `SHARD`. */
export function keysOfShard(count: number): readonly string[] {
  return Array.from({ length: 20 * count }, (_, at) => `k${at}`)
    .filter((key) => shardOf(key) === SHARD)
    .slice(0, count);
}

export const MANY_KEYS = keysOfShard(40);

function mixUp(
  cluster: Store,
  senders: readonly string[],
  receivers: readonly string[],
  lossProbability: number,
): void {
  const delayMs = { kind: 'uniform', minMs: 1, maxMs: 100 } as const;
  const weather = { delayMs, lossProbability, duplicateProbability: 0.5, forMs: MIXED_MS };
  for (const from of senders)
    for (const to of receivers)
      cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, ...weather });
}

export async function overtakingCommands(subject: Subject<ShardedStore>): Promise<void> {
  const advice =
    'Compare each command in onEntry with the stored answers of its client. The last number is enough only if the client has one command under way for each shard. With more, keep each answer until the client has it.';
  const cluster = await storeWithShard(subject, ['g1']);
  const servers = serversOf('g1', cluster.nodes);
  mixUp(cluster, ['c1'], servers, 0.2);
  mixUp(cluster, servers, ['c1'], 0.2);
  const asked = MANY_KEYS.map((key) => cluster.request('c1', append(key, key)));
  const why = `c1 got one append for each of ${asked.length} keys of the shard at once, and its messages ${MIXED}`;
  await cluster.runUntil(() => asked.every((one) => one.answered), {
    withinMs: MIXED_MS + 2 * LOSSY_WITHIN_MS,
    what: `c1 answers all requests: ${why}`,
  });
  for (const key of MANY_KEYS) await expectValue(cluster, key, key, why, 'c1', () => advice);
}

/** Each of the keys holds its own name, and the shard is at g2. `withinMs` is the time for each move. */
export async function overtakingPieces(
  cluster: Store,
  keys = MANY_KEYS,
  withinMs = MIXED_MS + LOSSY_WITHIN_MS,
): Promise<void> {
  const why = `the messages and entries of its moves ${MIXED}`;
  for (const [from, to] of [
    ['g2', 'g1'],
    ['g1', 'g2'],
    ['g2', 'g1'],
  ] as const) {
    const receivers = serversOf(to, cluster.nodes);
    mixUp(cluster, serversOf(from, cluster.nodes), receivers, 0.5);
    mixUp(cluster, receivers, [LOG], 0.5);
    await arrival(cluster, await ask(cluster, move(SHARD, to)), why, withinMs);
  }
  await cluster.runFor(MIXED_MS);
  for (const key of keys) await expectValue(cluster, key, key, `the shard moved, and ${why}`);
}
