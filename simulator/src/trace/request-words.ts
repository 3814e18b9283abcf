import type { NodeId } from '../node/names.ts';

/** A request in a sentence: `r1`, or `request r1` in a cluster whose nodes have such names, too. */
export function requestWords(
  id: string,
  nodes: readonly (NodeId | { readonly id: NodeId })[],
): string {
  const isAmbiguous = nodes.some((node) =>
    /^r\d+$/.test(typeof node === 'string' ? node : node.id),
  );
  return isAmbiguous ? `request ${id}` : id;
}
