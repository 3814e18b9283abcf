// Part C: the neighbours of each node. In the paper they come from a peer sampling service.

import type { NodeId } from '@netsplit/simulator/node';

/** In a group of up to this many nodes, all nodes are neighbours. */
const FEW = 4;

/**
 * The neighbours of a node. The nodes fill a square grid row by row, in the order of their names. The neighbours are all
 * other nodes in the same row and in the same column: 8 in a group of 25. So any two nodes are at most two links apart,
 * also if the last row is not full, and no node is the only way to another.
 *
 * @param peers all other nodes, as `this.peers` has them
 */
export function neighboursOf(id: NodeId, peers: readonly NodeId[]): NodeId[] {
  if (peers.length < FEW) return [...peers];
  const all = [id, ...peers].toSorted(byName);
  const side = Math.ceil(Math.sqrt(all.length));
  const place = all.indexOf(id);
  const row = Math.floor(place / side);
  return all.filter(
    (other, at) => other !== id && (Math.floor(at / side) === row || at % side === place % side),
  );
}

function byName(a: NodeId, b: NodeId): number {
  if (a.length !== b.length) return a.length - b.length;
  return a < b ? -1 : 1;
}
