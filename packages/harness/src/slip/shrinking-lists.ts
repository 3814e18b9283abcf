// A loop skips an item whenever its list loses an earlier one.

import { canBeWrapped } from '../lines/insertions.ts';
import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { lastName, methodCall } from '../subject/syntax/members.ts';
import type { Slip, Suspect } from './slip.ts';

/**
 * Returns a function that finds the loops over lists from which some line removes items. A loop over a copy runs differently
 * only if the list changes meanwhile, so the experiment shows both that it does, and that it matters.
 *
 * @param nodes of all files
 */
export function loopSuspects(
  nodes: readonly SyntaxNode[],
): (node: SyntaxNode) => readonly Suspect[] {
  const shrinking = new Set(
    nodes.flatMap((node) => {
      const { receiver, method } = methodCall(node) ?? {};
      return method === 'splice' || method === 'shift' ? (lastName(receiver) ?? []) : [];
    }),
  );
  return (node) => {
    const { receiver, method } = methodCall(node) ?? {};
    const at = method === 'forEach' ? receiver : listOfLoop(node);
    if (!canBeWrapped(at) || !shrinking.has(lastName(at) ?? '')) return [];
    const slipOf = (list: unknown): Slip | undefined =>
      Array.isArray(list) && list.length > 1
        ? {
            at,
            what: 'this list changed while the loop went through it',
            cure: 'go through a copy',
            standIns: [{ value: list.slice(), change: '`[...list]`' }],
          }
        : undefined;
    return [{ value: at, slipOf }];
  };
}

const listOfLoop = (node: SyntaxNode): SyntaxNode | undefined =>
  node.type === 'ForOfStatement' ? child(node, 'right') : undefined;
