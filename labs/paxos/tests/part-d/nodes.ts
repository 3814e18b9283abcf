// Part D: the nodes of the scenes with five replicas.

import type { NodeId } from '@netsplit/simulator';

/** The first members. */
export const OLD: readonly NodeId[] = ['r1', 'r2', 'r3'];
export const SPARE: readonly NodeId[] = ['r4', 'r5'];
export const FIVE: readonly NodeId[] = [...OLD, ...SPARE];

/** The five replicas, and the clients c1, c2, …, with their roles. */
export function nodesWith({ clients }: { readonly clients: number }): Record<NodeId, string> {
  return Object.fromEntries([
    ...FIVE.map((replica) => [replica, 'replica-with-members'] as const),
    ...Array.from({ length: clients }, (_, at) => [`c${at + 1}`, 'client'] as const),
  ]);
}
