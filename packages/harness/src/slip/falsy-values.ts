// A condition that asks whether a value exists, and also takes 0 or '' for none.

import { child, keyOf, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';
import { noting, type Slip, type Suspect } from './slip.ts';

export function falsySuspects(node: SyntaxNode): readonly Suspect[] {
  const at = conditionOf(node);
  if (at === undefined || !mayMeanExists(untyped(at))) return [];
  if (node['operator'] !== '||') return [{ value: at, slipOf: (value) => asFalse(at, value) }];
  const left = noting(at);
  const slipOf = (result: unknown): Slip | undefined => {
    const value = left.last();
    if (!isZeroOrEmpty(value) || result === value) return undefined;
    const what = `this value was ${textOf(value)}, so || took its right side`;
    return { at, what, cure: 'write ?? instead', standIns: [{ value, change: 'that change' }] };
  };
  return [{ value: node, slipOf }, left];
}

function conditionOf(node: SyntaxNode): SyntaxNode | undefined {
  if (node.type === 'IfStatement' || node.type === 'ConditionalExpression')
    return child(node, 'test');
  if (node['operator'] === '!') return child(node, 'argument');
  return /^(?:&&|\|\|)$/.test(String(node['operator'])) ? child(node, 'left') : undefined;
}

/** `if (list.length)` means to ask for 0. */
function mayMeanExists(node: SyntaxNode): boolean {
  if (node.type === 'ChainExpression') return mayMeanExists(child(node, 'expression') ?? node);
  if (node.type === 'MemberExpression')
    return !['length', 'size'].includes(keyOf(node, 'property') ?? '');
  return node.type === 'Identifier' || node.type === 'CallExpression';
}

function asFalse(at: SyntaxNode, value: unknown): Slip | undefined {
  if (!isZeroOrEmpty(value)) return undefined;
  return {
    at,
    what: `this value was ${textOf(value)}, which counts as false`,
    cure: 'compare it with undefined or null',
    standIns: [{ value: true, change: 'that change' }],
  };
}

const isZeroOrEmpty = (value: unknown): value is 0 | '' => value === 0 || value === '';
const textOf = (value: 0 | ''): string => (value === 0 ? '0' : "''");
