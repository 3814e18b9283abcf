import type { NodeId } from '@netsplit/simulator';
import { expectRoomFor } from './budgets.ts';
import type { ExploredCluster } from './cluster.ts';
import type { Transitions } from './transitions.ts';

/** The settings of a cluster that decide its steps, as plain data with all defaults. Nodes are named by their index. */
export interface Rules {
  readonly nodes: number;
  readonly network: 'multiset' | 'set' | 'fifo';
  /** The event that starts a node. */
  readonly start: number;
  /** The events of each node's requests, in order. */
  readonly requests: readonly (readonly number[])[];
  /** For each partition: the group of each node, or -1 if it is in none. */
  readonly partitions: readonly (readonly number[])[];
  readonly restartsAtOnce: boolean;
  readonly drops: number;
  readonly duplicates: number;
  readonly crashes: number;
  readonly splits: number;
  readonly ticks: number;
  /** Undefined if any number of timers may fire. */
  readonly timers: number | undefined;
  readonly messages: number;
}

/** @throws {RangeError} for invalid budgets, or a request to an unknown node */
export function rulesOf(cluster: ExploredCluster, transitions: Transitions): Rules {
  const { network = 'multiset', ticks = 0, timers, messages = Infinity, faults = {} } = cluster;
  const { drops = 0, duplicates = 0, crashes = 0, splits = 1, partitions = [] } = faults;
  const names = cluster.nodes.map(({ id }) => id);
  const start = transitions.eventPart({ kind: 'start' });
  const requests = requestsOf(cluster, names, transitions);
  expectRoomFor(cluster);
  return {
    nodes: names.length,
    network,
    start,
    requests,
    partitions: partitions.map((groups) =>
      names.map((name) => groups.findIndex((group) => group.includes(name))),
    ),
    restartsAtOnce: faults.restarts === 'at once',
    drops,
    duplicates,
    crashes,
    splits,
    ticks,
    timers,
    messages,
  };
}

function requestsOf(
  { requests = [] }: ExploredCluster,
  names: readonly NodeId[],
  transitions: Transitions,
): number[][] {
  const events = names.map((): number[] => []);
  for (const [at, { node, request }] of requests.entries()) {
    const own = events[names.indexOf(node)];
    if (own === undefined)
      throw new RangeError(`a request names the node ${node}, which does not exist`);
    own.push(transitions.eventPart({ kind: 'request', id: `r${at + 1}`, request }));
  }
  return events;
}
