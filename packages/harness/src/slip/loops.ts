// Slips that show in the source of a loop.

import { endOf, startOf } from '../lines/insertions.ts';
import { child, children, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { lastName, methodCall } from '../subject/syntax/members.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip } from './slip.ts';

export function loopSlips(node: SyntaxNode): readonly Slip[] {
  return [...ignoredReturns(node), ...skippedItems(node)];
}

function callbackOfForEach(node: SyntaxNode): SyntaxNode | undefined {
  const { method, args: [callback] = [] } = methodCall(node) ?? {};
  return method === 'forEach' && callback?.type.includes('Function') === true
    ? callback
    : undefined;
}

/** `return f(x)` may be short for a call and a `return`, so only `true` and `false` count. */
function ignoredReturns(node: SyntaxNode): readonly Slip[] {
  const callback = callbackOfForEach(node);
  const [, ...inside] = callback === undefined ? [] : nodesIn(callback);
  const nested = new Set(inside.filter(({ type }) => type.includes('Function')).flatMap(nodesIn));
  return inside
    .filter((at) => at.type === 'ReturnStatement' && !nested.has(at))
    .filter((at) => typeof child(at, 'argument')?.['value'] === 'boolean')
    .map((at) => ({
      at,
      what: 'this return ends only one call of the function in forEach',
      cure: 'use for … of, some or every',
    }));
}

/** `splice(index, 1)` in a loop that counts upwards, and neither steps back nor ends after it. */
function skippedItems(node: SyntaxNode): readonly Slip[] {
  const { list, index } = walkOf(node);
  const body = child(callbackOfForEach(node) ?? node, 'body');
  if (list === undefined || index === undefined || body === undefined) return [];
  const inside = nodesIn(body);
  const ends = inside.filter(({ type }) => /^(?:Break|Return)Statement$/.test(type));
  if (inside.some((one) => changes(one, /^(?:--|-=|=)$/) === index)) return [];
  return inside
    .filter((at) => ends.every((end) => endOf(end) <= startOf(at)))
    .filter((at) => {
      const { receiver, method, args: [start, count, added] = [] } = methodCall(at) ?? {};
      const removesOne = method === 'splice' && count?.['value'] === 1 && added === undefined;
      return removesOne && lastName(receiver) === list && nameOf(start) === index;
    })
    .map((at) => ({
      at,
      what: `the next item moves to the index ${index}, and the loop skips it`,
      cure: 'keep the other items with filter instead',
    }));
}

/** The names of the list that a loop goes through from its start, and of the loop's index. */
function walkOf(node: SyntaxNode): { readonly list?: string; readonly index?: string } {
  if (node.type === 'ForStatement') {
    const length = child(child(node, 'test') ?? node, 'right') ?? node;
    const index = changes(child(node, 'update'), /^\+[+=]$/);
    return { list: lastName(child(length, 'object')), index };
  }
  const entries = node.type === 'ForOfStatement' ? methodCall(child(node, 'right')) : undefined;
  if (entries?.method === 'entries') {
    const [declarator = node] = children(child(node, 'left') ?? node, 'declarations');
    const [index] = children(child(declarator, 'id') ?? node, 'elements');
    return { list: lastName(entries.receiver), index: nameOf(index) };
  }
  const callback = callbackOfForEach(node);
  const index = callback && nameOf(children(callback, 'params')[1]);
  return { list: lastName(methodCall(node)?.receiver), index };
}

/** The name of the variable that the node changes with such an operator. */
function changes(node: SyntaxNode | undefined, operators: RegExp): string | undefined {
  if (node === undefined || !operators.test(String(node['operator']))) return undefined;
  return nameOf(child(node, 'argument') ?? child(node, 'left'));
}
