// Slips that show in a single expression.

import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import type { Slip } from './slip.ts';

const COPYING = new Set(['filter', 'concat', 'slice', 'toSorted', 'toReversed', 'toSpliced']);
const ORDERING = new Set(['<', '<=', '>', '>=']);

export function expressionSlips(node: SyntaxNode): readonly Slip[] {
  return [assignedCondition, comparedLists, negativeIndex, sharedFilling, unusedResult].flatMap(
    (rule) => rule(node) ?? [],
  );
}

function assignedCondition(node: SyntaxNode): Slip | undefined {
  const at = node.type === 'IfStatement' ? child(node, 'test') : undefined;
  if (at?.type !== 'AssignmentExpression' || at['operator'] !== '=') return undefined;
  // `if ((next = queue.shift()))` is meant.
  if (child(at, 'right')?.type === 'CallExpression') return undefined;
  return { at, what: 'this condition assigns a value', cure: 'compare with ===' };
}

/** Python compares tuples item by item. */
function comparedLists(at: SyntaxNode): Slip | undefined {
  const operator = at.type === 'BinaryExpression' ? String(at['operator']) : '';
  if (!ORDERING.has(operator)) return undefined;
  if (['left', 'right'].every((side) => child(at, side)?.type !== 'ArrayExpression'))
    return undefined;
  return {
    at,
    what: `${operator} compares lists as texts, in which 10 comes before 9`,
    cure: 'compare their items one by one',
  };
}

function negativeIndex(node: SyntaxNode): Slip | undefined {
  const at = node.type === 'MemberExpression' ? child(node, 'property') : undefined;
  if (at?.type !== 'UnaryExpression' || at['operator'] !== '-') return undefined;
  const index = child(at, 'argument')?.['value'];
  if (typeof index !== 'number') return undefined;
  return {
    at,
    what: `[-${index}] does not count from the end of a list`,
    cure: `use .at(-${index})`,
  };
}

function sharedFilling(node: SyntaxNode): Slip | undefined {
  const { method, args: [at] = [] } = methodCall(node) ?? {};
  if (method !== 'fill' || at === undefined) return undefined;
  if (!/^(?:Array|Object|New)Expression$/.test(at.type)) return undefined;
  return {
    at,
    what: 'fill puts one and the same object into every place',
    cure: 'use Array.from({ length }, () => …)',
  };
}

function unusedResult(node: SyntaxNode): Slip | undefined {
  const at = node.type === 'ExpressionStatement' ? child(node, 'expression') : undefined;
  if (at === undefined) return undefined;
  if (at.type === 'BinaryExpression')
    return {
      at,
      what: `the result of ${String(at['operator'])} is not used`,
      cure: 'add a return, or assign with =',
    };
  if (at.type === 'MemberExpression' && child(at, 'object')?.type === 'ThisExpression')
    return { at, what: 'this name alone does nothing', cure: 'to call a method, add parentheses' };
  const { receiver, method = '' } = methodCall(at) ?? {};
  if (!COPYING.has(method) || receiver?.type === 'ThisExpression') return undefined;
  return {
    at,
    what: `${method} leaves a list as it is, and returns a new one`,
    cure: 'assign the result',
  };
}
