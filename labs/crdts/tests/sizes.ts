import type { NodeId } from '@netsplit/simulator';
import type { Replicas } from './replicas.ts';

/** The length of a value as JSON. Maps and sets count as lists. */
export function jsonLength(value: unknown): number {
  const json = JSON.stringify(value ?? null, (_key, part: unknown) => {
    if (typeof part === 'bigint') return String(part);
    const isCollection = typeof part === 'object' && part !== null && Symbol.iterator in part;
    return isCollection ? [...(part as Iterable<unknown>)] : part;
  });
  return json.length;
}

/** The size of a node's fields and disk together, whatever their names and shapes. */
export function storedBy(cluster: Replicas, node: NodeId): number {
  const disk = new Map<string, unknown>();
  for (const act of cluster.acts) {
    if (act.kind === 'wrote' && act.node === node) disk.set(act.key, act.value);
  }
  return jsonLength(cluster.inspect(node)) + jsonLength(Object.fromEntries(disk));
}

/** Advice for a delta replica that is too large. The buffer is to blame only if the fields have a good part of the size. */
export function adviceOnSize(cluster: Replicas, node: NodeId, onBuffer: string): string {
  const [fields, all] = [jsonLength(cluster.inspect(node)), storedBy(cluster, node)];
  return fields > all / 4
    ? onBuffer
    : `The fields of ${node} have only ${fields} characters, and the rest is on its disk. Save the state after a received delta, too, and leave no old state or delta on the disk.`;
}
