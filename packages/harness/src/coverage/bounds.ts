// Finds the expressions that treat a number differently from some bound on.

import { canBeWrapped } from '../lines/insertions.ts';
import { child, children, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { looksConstant } from './written-numbers.ts';

/** One reading of an expression. Only a run shows which operand is the constant bound. */
export interface Bound {
  readonly value: SyntaxNode;
  /** The bound applies to the value minus this: `since` in `now > since + 1000`. */
  readonly base?: SyntaxNode;
  readonly bound: SyntaxNode;
  /** Whether the bound applies to the value or to its length. */
  readonly measure: 'number' | 'length';
  /** Whether a value equal to the bound is treated like those below it. */
  readonly isInclusive: boolean;
  /** Whether the bound takes the place of a higher value, as in `Math.min`. */
  readonly isCap?: boolean;
}

/** Operator → `isInclusive` if the bound stands on the right, and if it stands on the left. */
const OPERATORS: Readonly<Record<string, readonly [right: boolean, left?: boolean]>> = {
  '>': [true, false],
  '<=': [true, false],
  '<': [false, true],
  '>=': [false, true],
  '===': [false, false],
  '!==': [false, false],
  '==': [false, false],
  '!=': [false, false],
  '%': [false],
  '&': [true],
};

export function boundsIn(node: SyntaxNode): readonly Bound[] {
  if (node.type === 'BinaryExpression') {
    const [left, right] = [child(node, 'left'), child(node, 'right')];
    const operator = String(node['operator']);
    const readings = between(left, right, OPERATORS[operator]);
    return /^[<>]/.test(operator) ? withDistances(readings) : readings;
  }
  if (node['operator'] === '%=' || node['operator'] === '&=') {
    const target = child(node, 'left');
    const operator = OPERATORS[node['operator'].slice(0, 1)];
    return isPlainPath(target) ? between(target, child(node, 'right'), operator) : [];
  }
  const callee = child(node, 'callee');
  const args = children(node, 'arguments');
  if (callee?.type !== 'MemberExpression' || args.some(({ type }) => type === 'SpreadElement'))
    return [];
  const [object, method] = [child(callee, 'object'), keyOf(callee, 'property')];
  if (nameOf(object) === 'Math' && method === 'min' && args.length === 2)
    return withDistances(between(args[0], args[1], [true, true])).map(asCap);
  const bound = mostTaken(method, args);
  if (bound === undefined || !canBeWrapped(object)) return [];
  return [{ value: object, bound, measure: 'length', isInclusive: true }];
}

function between(
  left: SyntaxNode | undefined,
  right: SyntaxNode | undefined,
  inclusive: (typeof OPERATORS)[string] | undefined,
): readonly Bound[] {
  if (left === undefined || right === undefined || inclusive === undefined) return [];
  const reading = (value: SyntaxNode, bound: SyntaxNode, isInclusive?: boolean): Bound[] =>
    isInclusive === undefined || value.type === 'Literal' || typeof bound['value'] === 'string'
      ? []
      : [{ value, bound, measure: 'number', isInclusive }];
  return [...reading(left, right, inclusive[0]), ...reading(right, left, inclusive[1])];
}

const asCap = (bound: Bound): Bound => ({ ...bound, isCap: true });

/** Adds at most one distance, because the probes of two would not nest. */
function withDistances(readings: readonly Bound[]): readonly Bound[] {
  return [...readings, ...readings.flatMap(asDistance).slice(0, 1)];
}

/** Reads `now > since + 1000` and `since < now - 1000` as `now - since > 1000`. */
function asDistance({ value, bound: sum, isInclusive }: Bound): readonly Bound[] {
  const [other, bound] = [child(sum, 'left'), child(sum, 'right')];
  if (other === undefined || bound === undefined) return [];
  if (!looksConstant(bound) || looksConstant(other) || looksConstant(value)) return [];
  const measure = 'number';
  if (sum['operator'] === '+') return [{ value, base: other, bound, measure, isInclusive }];
  if (sum['operator'] !== '-') return [];
  return [{ value: other, base: value, bound, measure, isInclusive: !isInclusive }];
}

/** The `n` of `slice(0, n)`, `slice(-n)`, `splice(n)` and their like. */
function mostTaken(
  method: string | undefined,
  [first, second]: readonly SyntaxNode[],
): SyntaxNode | undefined {
  if (method !== 'slice' && method !== 'splice' && method !== 'substring') return undefined;
  if (first?.['value'] === 0) return second;
  if (second !== undefined) return undefined;
  if (first?.['operator'] === '-') return child(first, 'argument');
  return method === 'splice' ? first : undefined;
}

/** `n` or `this.a.n`, which a probe can read a second time. */
function isPlainPath(node: SyntaxNode | undefined): boolean {
  if (node?.type === 'MemberExpression')
    return node['computed'] !== true && isPlainPath(child(node, 'object'));
  return node?.type === 'Identifier' || node?.type === 'ThisExpression';
}
