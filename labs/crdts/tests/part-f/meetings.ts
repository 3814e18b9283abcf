import { SETTLE_MS } from '../../given.ts';
import type { Replicas } from '../replicas.ts';
import { listedBy } from '../todo-rules.ts';

/** Connects only the devices of each group, until each of them has this many tentative writes. */
export async function meet(
  cluster: Replicas,
  writes: number,
  ...groups: readonly string[][]
): Promise<void> {
  const devices = groups.flat();
  const others = cluster.nodes.filter((node) => !devices.includes(node));
  cluster.heal();
  cluster.partition(...groups, ...others.map((node) => [node]));
  await cluster.runUntil(
    () => devices.every((node) => listedBy(cluster, node)?.data.tentative.length === writes),
    { withinMs: SETTLE_MS, what: 'connected devices list the same tentative writes' },
  );
}
