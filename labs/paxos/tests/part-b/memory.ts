import type { NodeId } from '@netsplit/simulator';
import type { LogCluster } from '../log-cluster.ts';

/** The size of a value in characters, with everything in it and the names of its fields. */
export function sizeOf(value: unknown): number {
  if (value === null || typeof value !== 'object') return String(value).length;
  if (isIterable(value)) return [...value].reduce<number>((sum, part) => sum + sizeOf(part), 0);
  return Object.entries(value).reduce((sum, [name, part]) => sum + name.length + sizeOf(part), 0);
}

/** Names the fields of a node that have at least this size, as an addition to a sentence. */
export function largeFields(fields: unknown, size: number): string {
  const large = Object.entries(fields ?? {}).filter(([, value]) => sizeOf(value) >= size);
  return large.length === 0 ? '' : ` (${large.map(([name]) => name).join(', ')})`;
}

/** The number of characters on a node's disk, computed from its writes. */
export function onDisk(cluster: LogCluster, node: NodeId): number {
  const sizes = new Map<string, number>();
  for (const act of cluster.acts) {
    if (act.kind !== 'wrote' || act.node !== node) continue;
    sizes.set(act.key, act.value === undefined ? 0 : JSON.stringify(act.value).length);
  }
  return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

function isIterable(value: object): value is Iterable<unknown> {
  return typeof (value as Partial<Iterable<unknown>>)[Symbol.iterator] === 'function';
}
