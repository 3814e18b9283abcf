// `splice(index)` without a count removes all items from that index on.

import { canBeWrapped } from '../lines/insertions.ts';
import { child, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import type { Slip, Suspect } from './slip.ts';

/**
 * Returns a function that finds such calls with the index of an item that was searched for. Other indexes are left out, because
 * a log is cut off in this way on purpose.
 *
 * @param nodes of all files
 */
export function spliceSuspects(
  nodes: readonly SyntaxNode[],
): (node: SyntaxNode) => readonly Suspect[] {
  const foundIndexes = new Set(
    nodes.flatMap((node) =>
      node.type === 'VariableDeclarator' && isSearch(child(node, 'init'))
        ? (nameOf(child(node, 'id')) ?? [])
        : [],
    ),
  );
  return (at) => {
    const { receiver, method, args: [index, count] = [] } = methodCall(at) ?? {};
    if (method !== 'splice' || count !== undefined || !canBeWrapped(receiver)) return [];
    if (!isSearch(index) && !foundIndexes.has(nameOf(index) ?? '')) return [];
    const slipOf = (list: unknown): Slip | undefined =>
      Array.isArray(list) && list.length > 1
        ? {
            at,
            what: 'splice() removed all items from this index on',
            cure: 'to remove one item, give it a count',
            standIns: [{ value: withSpliceOfOne(list), change: '`splice(index, 1)`' }],
          }
        : undefined;
    return [{ value: receiver, slipOf }];
  };
}

const isSearch = (node: SyntaxNode | undefined): boolean =>
  /^(?:indexOf|findIndex)$/.test(methodCall(node)?.method ?? '');

const withSpliceOfOne = (list: unknown[]): object => ({
  splice: (index: number) => list.splice(index, 1),
});
