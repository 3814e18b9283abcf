// Makes clusters, asks shard masters for changes and clients for commands, and waits for their answers.

import type { Cluster, ClusterSpec, Operation, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Done, MasterRequest, ShardedStore } from '../contract.ts';
import {
  type Command,
  type Configuration,
  groupOf,
  LOG,
  serversOf,
  SHARDS,
  shardOf,
} from '../given.ts';
import { whyUnanswered } from './causes/stall.ts';
import { stuckMove } from './causes/stuck-move.ts';
import { told, toldRequest } from './told.ts';

export type Store = Cluster<ShardedStore>;

/** The longest time to an answer of a shard master or a client on a good network, with a margin for retries. */
export const ANSWER_WITHIN_MS = 3000;

/** The longest time until all shards are where the configuration has them. */
export const MOVED_WITHIN_MS = 3000;

/** After the last fault of a property, the network still loses messages, and a client may wait long between its retries. */
export const LOSSY_WITHIN_MS = 20_000;

/** Keys with the shards 0 to 9, by their shard. */
export const KEYS: readonly string[] = Array.from({ length: SHARDS }, (_, shard) => {
  const letters = 'abcdefghij'.split('');
  return letters.find((letter) => shardOf(letter) === shard) ?? '';
});

/** Makes a cluster with masters `m1` and `m2`, the logs `l1`, two servers for each group, and clients `c1` …. A message takes 5 ms unless `network` says otherwise. */
export function store(
  subject: Subject<ShardedStore>,
  options: { groups?: number; clients?: number } & Omit<ClusterSpec<ShardedStore>, 'nodes'> = {},
): Store {
  const { groups = 0, clients = 0, network, ...spec } = options;
  const named = (letter: string, count: number, role: string): [NodeId, string][] =>
    Array.from({ length: count }, (_, index) => [`${letter}${index + 1}`, role]);
  const nodes = Object.fromEntries([
    [LOG, 'log'],
    ...named('m', 2, 'master'),
    ...named('s', 2 * groups, 'server'),
    ...named('c', clients, 'client'),
  ]);
  return subject.cluster({ ...spec, nodes, network: { delayMs: 5, ...network } });
}

/** Asks a shard master, and returns its answer. `after` ends the sentence about a missing answer. */
export async function ask(
  cluster: Store,
  request: MasterRequest,
  { master = 'm1', after = '' } = {},
): Promise<Configuration> {
  const asked = cluster.request(master, request);
  return configurationFrom(cluster, asked, after);
}

/** Runs the cluster until a shard master has answered. */
export async function configurationFrom(
  cluster: Store,
  asked: Operation<ShardedStore>,
  after = '',
): Promise<Configuration> {
  const what = `${asked.node} answers ${toldRequest(asked.request as MasterRequest)}${after}`;
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what,
    cause: () => whyUnanswered(cluster, asked),
  });
  return asked.response as Configuration;
}

export function join(...groups: readonly string[]): MasterRequest {
  return { kind: 'join', groups };
}

export function leave(...groups: readonly string[]): MasterRequest {
  return { kind: 'leave', groups };
}

export function move(shard: number, group: string): MasterRequest {
  return { kind: 'move', shard, group };
}

export function query(number: number | null = null): MasterRequest {
  return { kind: 'query', number };
}

export function put(key: string, value: string): Command {
  return { kind: 'put', key, value };
}

export function append(key: string, value: string): Command {
  return { kind: 'append', key, value };
}

export function get(key: string): Command {
  return { kind: 'get', key };
}

/** Runs the cluster until a client has answered, and returns the result. */
export async function answerTo(
  cluster: Store,
  asked: Operation<ShardedStore>,
  after = '',
): Promise<string> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `${asked.node} answers ${told(asked.request as Command)}${after}`,
    cause: () => whyUnanswered(cluster, asked),
  });
  return (asked.response as Done).result;
}

/** Asks a client for a command, and returns the result. */
export function done(
  cluster: Store,
  command: Command,
  { client = 'c1', after = '' } = {},
): Promise<string> {
  return answerTo(cluster, cluster.request(client, command), after);
}

/** Reads a key, and fails unless it holds `value`. `adviceOn` may know better advice for a wrong result than the test's own. */
export async function expectValue(
  cluster: Store,
  key: string,
  value: string,
  why: string,
  client = 'c1',
  adviceOn?: (result: string) => string | undefined,
): Promise<void> {
  const previous = cluster.operations.findLast(({ node }) => node === client);
  const asked = cluster.request(client, get(key));
  const result = await answerTo(cluster, asked, `: ${why}`);
  const isOfAnotherKey =
    result !== '' &&
    previous !== undefined &&
    (previous.request as Command).key !== key &&
    (previous.response as Done | undefined)?.result === result;
  cluster.expect(
    result === value,
    `${client} answers '${result}' to ${told(get(key))} (shard ${shardOf(key)}). The key should hold '${value}': ${why}`,
    asked,
    isOfAnotherKey
      ? 'This is the result of the client’s previous command, for another key. Give each command a new number, and accept only an answer with that number.'
      : adviceOn?.(result),
  );
}

/** Writes a value of its own to a key of each shard. */
export async function fill(cluster: Store): Promise<void> {
  for (const key of KEYS) await done(cluster, put(key, `${key}1`));
}

/** Expects the values that {@link fill} wrote. */
export async function expectFilled(
  cluster: Store,
  why: string,
  keys: readonly string[] = KEYS,
): Promise<void> {
  for (const key of keys) await expectValue(cluster, key, `${key}1`, why);
}

/** The keys of {@link KEYS} whose shards a group has. */
export function keysOf(group: string, { shards }: Configuration): readonly string[] {
  return KEYS.filter((key) => shards[shardOf(key)] === group);
}

/** Crashes all servers of a group. */
export function stop(cluster: Store, group: string): void {
  for (const server of serversOf(group, cluster.nodes)) cluster.crash(server);
}

/** Starts all servers of a group again. */
export function start(cluster: Store, group: string): void {
  for (const server of serversOf(group, cluster.nodes)) cluster.restart(server);
}

/** Runs the cluster until the groups serve the shards of a configuration, as they say themselves. */
export async function settled(cluster: Store, configuration: Configuration): Promise<void> {
  const { shards, number } = configuration;
  /** Shard → the group that has begun to serve it last. */
  const served = new Map<number, { readonly group: string; readonly since: number }>();
  let seen = 0;
  // This is asked after every event, so it reads only the new acts.
  const isSettled = (): boolean => {
    for (const act of cluster.acts.slice(seen)) {
      if (act.kind !== 'output' || act.output !== 'serves') continue;
      const { shard, number: since } = act.data;
      if (since >= (served.get(shard)?.since ?? 0))
        served.set(shard, { group: groupOf(act.node), since });
    }
    seen = cluster.acts.length;
    return shards.every((group, shard) => served.get(shard)?.group === group);
  };
  await cluster.runUntil(isSettled, {
    cause: () =>
      stuckMove(
        cluster,
        shards.findIndex((group, at) => served.get(at)?.group !== group),
      ),
    withinMs: MOVED_WITHIN_MS,
    what: `each group has output 'serves' for the shards that configuration ${number} gives it`,
  });
}
