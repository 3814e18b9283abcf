// Edits that mend a statement too many, a wrong order, or a missing check for a copy.

import { endOf, startOf, textOf } from '../mutation/change.ts';
import { child, children, keyOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import type { TreePosition } from '../subject/syntax/walk.ts';
import { type Edit, OFTEN, operand, quoted, SOMETIMES } from './edit.ts';

export function statementEdits(node: SyntaxNode, position: TreePosition, code: string): Edit[] {
  const [start, end] = [startOf(node), endOf(node)];
  const edit = (text: string, words: string, weight: number): Edit => {
    return { start, end, text, at: start, words, weight };
  };
  const own = textOf(node, code);
  const instead = (text: string): Edit =>
    edit(`{ ${text} }`, `with ${quoted(text)} instead of ${quoted(own)}`, SOMETIMES);
  if (own === 'return;' || own === 'break;') return [{ ...instead('continue;'), weight: OFTEN }];
  if (node.type === 'IfStatement') return swaps(node, position, code);
  if (node.type !== 'ExpressionStatement') return [];
  const isKnown = checkForCopy(child(node, 'expression'), code);
  return [
    edit(';', `without ${quoted(own)}`, OFTEN),
    ...(isKnown === undefined ? [] : [instead(`if (!${isKnown}) ${own}`)]),
    ...swaps(node, position, code),
  ];
}

/** The condition under which `list.push(x)` or `map.set(x, …)` has happened before. */
function checkForCopy(call: SyntaxNode | undefined, code: string): string | undefined {
  const callee = call && child(call, 'callee');
  const object = callee && child(callee, 'object');
  const [first] = call === undefined ? [] : children(call, 'arguments');
  if (callee === undefined || object === undefined || first === undefined) return undefined;
  if (!/^(Identifier|MemberExpression)$/.test(first.type)) return undefined;
  const name = keyOf(callee, 'property');
  if (name !== 'push' && name !== 'set') return undefined;
  return `${operand(object, code)}.${name === 'push' ? 'includes' : 'has'}(${textOf(first, code)})`;
}

function swaps(node: SyntaxNode, { parent, property }: TreePosition, code: string): Edit[] {
  const beside = parent === undefined ? [] : children(parent, property);
  const next = beside[beside.indexOf(node) + 1];
  if (next === undefined || !/^(Expression|If|ForOf)Statement$/.test(next.type)) return [];
  const start = startOf(node);
  const text = `${textOf(next, code)} ${textOf(node, code)}`;
  const words = 'if this statement and the next one change places';
  return [{ start, end: endOf(next), text, at: start, words, weight: SOMETIMES }];
}
