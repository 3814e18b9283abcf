// A number that is `undefined`, such as the entry of a new key. Arithmetic makes NaN of it, and no comparison holds for it.

import { lastName } from '../subject/syntax/members.ts';
import { calledName, child, children, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';
import { mayHaveAnyType, type Slip, type Suspect } from './slip.ts';

const ARITHMETIC = /^(?:[+\-*/%]=?|\*\*=?|\+\+|--)$/;
const ORDERS = /^[<>]=?$/;
const DEFAULTS = [0, -1].map((value) => ({ value, change: `\`(value ?? ${value})\`` }));
/** A default would only hide these mistakes. */
const CURES_OF_NAMES = new Map([
  ['length', 'a Map or a Set has .size, and a plain object has neither'],
  ['size', 'a list has .length, and a plain object has neither'],
]);

/** Returns a function for the nodes of one search, outer ones first. Only the first NaN of a run is a slip, because NaN spreads. */
export function nanSuspects(): (node: SyntaxNode) => readonly Suspect[] {
  let isFound = false;
  /** As in `counts[key] + 1 || 1`. */
  const withDefault = new Set<SyntaxNode>();
  return (node) => {
    const left = node['operator'] === '||' ? child(node, 'left') : undefined;
    if (left !== undefined) withDefault.add(untyped(left));
    const operands = withDefault.has(node) ? undefined : operandsOf(node);
    if (operands === undefined) return [];
    let missing: SyntaxNode | undefined;
    const ofResult = (result: unknown): Slip | undefined => {
      const slip = !isFound && Number.isNaN(result) ? nanAt(node, missing) : undefined;
      isFound ||= slip !== undefined;
      missing = undefined;
      return slip;
    };
    const ofOperand = (operand: SyntaxNode) => (value: unknown) => {
      if (value === undefined) missing ??= operand;
      return undefined;
    };
    return [
      { value: node, slipOf: ofResult },
      ...operands.filter(mayHaveAnyType).map((value) => ({ value, slipOf: ofOperand(value) })),
    ];
  };
}

/** The operands that a probe can wrap: not the target of an assignment. Undefined if the node computes no number. */
function operandsOf(node: SyntaxNode): readonly SyntaxNode[] | undefined {
  if (node.type === 'CallExpression')
    return calledName(node)?.startsWith('Math.') === true ? children(node, 'arguments') : undefined;
  if (node.type === 'UnaryExpression' || !ARITHMETIC.test(String(node['operator'])))
    return undefined;
  return sidesOf(node, node.type === 'BinaryExpression' ? ['left', 'right'] : ['right']);
}

function nanAt(node: SyntaxNode, missing: SyntaxNode | undefined): Slip | undefined {
  if (missing !== undefined) {
    return {
      at: missing,
      what: 'this value was undefined, so the result was NaN',
      cure:
        CURES_OF_NAMES.get(lastName(missing) ?? '') ??
        'give it a default, as in `(counts[key] ?? 0) + 1`',
    };
  }
  // `list[turn % list.length]` is a usual way to get nothing from an empty list.
  if (node['operator'] === '%') return undefined;
  return { at: node, what: 'the result was NaN', cure: cureOf(node) };
}

function cureOf(node: SyntaxNode): string {
  if (node.type === 'CallExpression')
    return 'pass only numbers. A list needs the dots, as in `Math.max(...list)`, and must have no undefined';
  const firstValue = 'entry needs a first value, as in `counts[key] = (counts[key] ?? 0) + 1`';
  if (node.type === 'UpdateExpression') return `each ${firstValue}`;
  const sides = 'check that both sides are numbers, and that you do not divide 0 by 0';
  return node.type === 'BinaryExpression' ? sides : `${sides}. A new ${firstValue}`;
}

/** Right code may rely on a comparison with `undefined` being false. So such a value is a slip only if a number in its place helps. */
export function comparisonSuspects(node: SyntaxNode): readonly Suspect[] {
  if (!ORDERS.test(String(node['operator']))) return [];
  return sidesOf(node, ['left', 'right'])
    .filter(mayHaveAnyType)
    .map((at) => {
      const what = 'this value was undefined, so the comparison was false';
      const slip = { at, what, cure: 'give it a default, in brackets', standIns: DEFAULTS };
      return { value: at, slipOf: (value) => (value === undefined ? slip : undefined) };
    });
}

function sidesOf(node: SyntaxNode, sides: readonly string[]): readonly SyntaxNode[] {
  return sides.flatMap((side) => child(node, side) ?? []);
}
