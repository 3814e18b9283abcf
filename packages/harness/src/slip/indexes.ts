// A computed index that is negative or a fraction, or an item in place of an index. JavaScript throws no error for these.

import { calledName, child, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import { noting, type Suspect } from './slip.ts';

/** How many of a method's first arguments are indexes. `at` is left out, because its users expect it to count from the end. */
const INDEXES = new Map([
  ['slice', 2],
  ['splice', 1],
  ['toSpliced', 1],
]);

export function indexSuspects(node: SyntaxNode): readonly Suspect[] {
  if (node['operator'] === 'in') return itemForIndex(node);
  if (node.type === 'ForInStatement') return indexForItem(node);
  const property = child(node, 'property');
  if (node['computed'] === true && property !== undefined && isQuotient(property))
    return [fractionAt(property)];
  const { method = '', args = [] } = methodCall(node) ?? {};
  return args
    .slice(0, INDEXES.get(method) ?? 0)
    .filter((index) => !isMeantAsWritten(index))
    .map((index) => negativeAt(index, method));
}

/** In Python, `in` looks at the items of a list. */
function itemForIndex(at: SyntaxNode): readonly Suspect[] {
  const [left, right] = [child(at, 'left'), child(at, 'right')];
  if (left === undefined || right === undefined || left.type === 'PrivateIdentifier') return [];
  const item = noting(left);
  const slipOf = (list: unknown) =>
    Array.isArray(list) && list.includes(item.last()) && !(String(item.last()) in list)
      ? {
          at,
          what: 'the operator in looked at the indexes of a list, not at its items',
          cure: 'use includes',
        }
      : undefined;
  return [item, { value: right, slipOf }];
}

/** In Python, `for … in` gives the items of a list. A loop that indexes its list or makes a number means the indexes. */
function indexForItem(at: SyntaxNode): readonly Suspect[] {
  const [right, body] = [child(at, 'right'), child(at, 'body')];
  if (right === undefined || body === undefined) return [];
  const lastName = (node: SyntaxNode | undefined): string | undefined =>
    node && (nameOf(node) ?? keyOf(node, 'property'));
  const meansIndexes = nodesIn(body).some(
    (node) =>
      (node['computed'] === true && lastName(child(node, 'object')) === lastName(right)) ||
      (node.type === 'UnaryExpression' && node['operator'] === '+') ||
      ['Number', 'parseInt'].includes(calledName(node) ?? ''),
  );
  const slipOf = (list: unknown) =>
    Array.isArray(list) && typeof list[0] === 'string'
      ? { at, what: 'for … in gave the indexes of a list, not its items', cure: 'use for … of' }
      : undefined;
  return meansIndexes ? [] : [{ value: right, slipOf }];
}

/** A constant, `-count` or `...range`. */
function isMeantAsWritten({ type }: SyntaxNode): boolean {
  return /Literal$|^UnaryExpression$|^SpreadElement$/.test(type);
}

/** `count / 2`, or a sum with such a term. */
function isQuotient(node: SyntaxNode | undefined): boolean {
  if (node?.type !== 'BinaryExpression') return false;
  return (
    node['operator'] === '/' || isQuotient(child(node, 'left')) || isQuotient(child(node, 'right'))
  );
}

function negativeAt(at: SyntaxNode, method: string): Suspect {
  const slipOf = (index: unknown) =>
    typeof index === 'number' && index < 0
      ? {
          at,
          what: `${method}() got the index ${index}, which counts from the end`,
          cure: `check for a negative index first${index === -1 ? '. indexOf and findIndex return -1 if they find nothing' : ''}`,
        }
      : undefined;
  return { value: at, slipOf };
}

function fractionAt(at: SyntaxNode): Suspect {
  const slipOf = (index: unknown) =>
    Number.isFinite(index) && !Number.isInteger(index)
      ? {
          at,
          what: `this index was the fraction ${String(index)}`,
          cure: 'round it with Math.floor',
        }
      : undefined;
  return { value: at, slipOf };
}
