import { expectNoNearMiss, expectOneOf, expectOptions } from '@netsplit/simulator/parts';
import type { ExploredCluster } from './cluster.ts';

const OPTIONS = {
  nodes: true,
  requests: true,
  network: true,
  faults: true,
  timers: true,
  idleTimers: true,
  isLost: true,
  allows: true,
  from: true,
  messages: true,
  draws: true,
  ticks: true,
  tickMs: true,
  outputs: true,
  outputKey: true,
  operations: true,
  properties: true,
  countsNoOps: true,
  keepsOrder: true,
  values: true,
  isMemoised: true,
  isCheckedTwice: true,
} as const;
const FAULTS = {
  drops: true,
  duplicates: true,
  crashes: true,
  insideHandlers: true,
  disk: true,
  restarts: true,
  partitions: true,
  splits: true,
} as const;

/** @throws {RangeError} for a setting that the search would ignore, and so prove something about another cluster */
export function expectCluster(cluster: ExploredCluster): void {
  const { network = 'multiset', faults = {} } = cluster;
  expectNoNearMiss('an explored cluster', cluster, OPTIONS, { faults: FAULTS });
  expectOptions('faults', faults, FAULTS);
  expectOneOf('network', network, ['multiset', 'set', 'fifo']);
  expectOneOf('faults.disk', faults.disk ?? 'synced', ['synced', 'kept', 'wiped']);
  expectOneOf('faults.restarts', faults.restarts ?? 'at once', ['at once']);
  const wrongDraw = cluster.draws?.find((draw) => !(draw >= 0 && draw <= 1));
  if (wrongDraw !== undefined)
    throw new RangeError(`draws has ${wrongDraw}: give numbers from 0 to 1`);
  const names = cluster.nodes.map(({ id }) => id);
  const { partitions = [] } = faults;
  for (const group of [partitions].flat(2)) {
    if (!Array.isArray(group))
      throw new RangeError("each partition is a list of groups: partitions: [[['a'], ['b', 'c']]]");
    for (const node of group) expectOneOf('a node of a partition', node, names);
  }
}
