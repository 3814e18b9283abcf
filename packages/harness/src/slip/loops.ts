// Slips that show in the source of a loop.

import { endOf, startOf } from '../lines/insertions.ts';
import { child, children, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { methodCall, nodesIn, type Slip } from './slip.ts';

export function loopSlips(node: SyntaxNode): readonly Slip[] {
  return [...ignoredReturns(node), ...skippedItems(node)];
}

function callbackOfForEach(node: SyntaxNode): SyntaxNode | undefined {
  const { method, args: [callback] = [] } = methodCall(node) ?? {};
  return method === 'forEach' && callback?.type.includes('Function') === true
    ? callback
    : undefined;
}

/** `return f(x)` may be short for a call and a `return`, so only a literal counts. */
function ignoredReturns(node: SyntaxNode): readonly Slip[] {
  const callback = callbackOfForEach(node);
  const [, ...inside] = callback === undefined ? [] : nodesIn(callback);
  const nested = new Set(inside.filter(({ type }) => type.includes('Function')).flatMap(nodesIn));
  return inside
    .filter((at) => at.type === 'ReturnStatement' && !nested.has(at))
    .filter((at) => child(at, 'argument')?.type === 'Literal')
    .map((at) => ({
      at,
      what: 'this return ends only one call of the function in forEach',
      cure: 'use for … of, some or every',
    }));
}

/** `splice(index, 1)` in a loop that counts upwards, and neither steps back nor ends after it. */
function skippedItems(node: SyntaxNode): readonly Slip[] {
  const index = risingIndexOf(node);
  const body = child(callbackOfForEach(node) ?? node, 'body');
  if (index === undefined || body === undefined) return [];
  const inside = nodesIn(body);
  const ends = inside.filter(({ type }) => /^(?:Break|Return)Statement$/.test(type));
  if (inside.some((one) => changes(one, /^(?:--|-=|=)$/) === index)) return [];
  return inside
    .filter((at) => ends.every((end) => endOf(end) <= startOf(at)))
    .filter((at) => {
      const { method, args = [] } = methodCall(at) ?? {};
      return method === 'splice' && args.length === 2 && nameOf(args[0]) === index;
    })
    .map((at) => ({
      at,
      what: `the next item moves to the index ${index}, and the loop skips it`,
      cure: 'keep the other items with filter instead',
    }));
}

function risingIndexOf(node: SyntaxNode): string | undefined {
  if (node.type === 'ForStatement') return changes(child(node, 'update'), /^\+[+=]$/);
  if (node.type === 'ForOfStatement' && methodCall(child(node, 'right'))?.method === 'entries') {
    const [declarator = node] = children(child(node, 'left') ?? node, 'declarations');
    return nameOf(children(child(declarator, 'id') ?? node, 'elements')[0]);
  }
  const callback = callbackOfForEach(node);
  return callback && nameOf(children(callback, 'params')[1]);
}

/** The name of the variable that the node changes with such an operator. */
function changes(node: SyntaxNode | undefined, operators: RegExp): string | undefined {
  if (node === undefined || !operators.test(String(node['operator']))) return undefined;
  return nameOf(child(node, 'argument') ?? child(node, 'left'));
}
