// The values that are shown beside a statement: the sides of a comparison, a result, the arguments of a call.

import { child, children, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';

/** Formats some of the values that a statement has computed. Undefined if it did not get to them. */
export type ShownValues = (values: ReadonlyMap<number, string>) => string | undefined;

/** Lets an expression report its value, and returns the number under which it does. */
export type Watch = (expression: SyntaxNode) => number;

const COMPARISON = /^(?:[!=]==?|[<>]=?)$/;
const FUNCTION = /^(?:Function|ArrowFunction|Class)Expression$/;
const NOTHING: ShownValues = () => undefined;

/** An expression's value. For a condition, its operands come first: `2 < 1 || true → true`. */
export function resultOf(expression: SyntaxNode | undefined, watch: Watch): ShownValues {
  if (expression === undefined || isEvident(expression)) return NOTHING;
  const result = valueOf(expression, watch);
  const node = untyped(expression);
  const condition = node.type === 'ConditionalExpression' ? child(node, 'test') : node;
  if (condition === undefined || (condition === node && !hasOperands(node))) return result;
  const operands = operandsOf(condition, watch);
  return (values) => joined([operands(values), result(values)], ' → ');
}

/** The new value of an assignment, or the arguments of a call. */
export function effectOf(expression: SyntaxNode | undefined, watch: Watch): ShownValues {
  if (expression?.type === 'AssignmentExpression') {
    const isPlain = expression['operator'] === '=';
    return resultOf(isPlain ? child(expression, 'right') : expression, watch);
  }
  if (expression?.type !== 'CallExpression') return NOTHING;
  const shown = children(expression, 'arguments')
    .filter((argument) => !isEvident(argument))
    .map((argument) => valueOf(argument, watch));
  return (values) =>
    joined(
      shown.map((argument) => argument(values)),
      ', ',
    );
}

function hasOperands(node: SyntaxNode): boolean {
  if (node.type === 'LogicalExpression') return true;
  if (node.type === 'BinaryExpression') return COMPARISON.test(String(node['operator']));
  return node.type === 'UnaryExpression' && node['operator'] === '!';
}

/** A condition with the values of its operands in their places. Operands that were not evaluated are left out. */
function operandsOf(expression: SyntaxNode | undefined, watch: Watch, outer = ''): ShownValues {
  if (expression === undefined) return NOTHING;
  const node = untyped(expression);
  if (!hasOperands(node)) return valueOf(expression, watch);
  const operator = String(node['operator']);
  const sides = operator === '!' ? ['argument'] : ['left', 'right'];
  const operands = sides.map((side) => operandsOf(child(node, side), watch, operator));
  const isTight = outer === '!' || COMPARISON.test(outer);
  const needsBrackets =
    outer !== '' && (isTight || (node.type === 'LogicalExpression' && outer !== operator));
  return (values) => {
    const text = joined(
      operands.map((operand) => operand(values)),
      ` ${operator} `,
    );
    if (text === undefined) return undefined;
    if (operator === '!') return `!${text}`;
    return needsBrackets ? `(${text})` : text;
  };
}

function valueOf(expression: SyntaxNode, watch: Watch): ShownValues {
  const slot = watch(expression);
  return (values) => values.get(slot);
}

/** Whether the source text says all about a value. */
function isEvident(expression: SyntaxNode): boolean {
  const { type } = untyped(expression);
  return type === 'Literal' || type === 'SpreadElement' || FUNCTION.test(type);
}

function joined(texts: readonly (string | undefined)[], between: string): string | undefined {
  const known = texts.filter((text) => text !== undefined);
  return known.length === 0 ? undefined : known.join(between);
}
