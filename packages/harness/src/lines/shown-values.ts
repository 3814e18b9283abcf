// The values that are shown beside a statement: the operands of an expression, its result, the arguments of a call.

import { child, children, keyOf, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';

/** Formats some of the values that a statement has computed. Undefined if it did not get to them. */
export type ShownValues = (values: ReadonlyMap<number, string>) => string | undefined;

/** Lets an expression report its value, and returns the number under which it does. */
export type Watch = (expression: SyntaxNode) => number;

const SHOWN_OPERATOR = /^(?:[!=]==?|[<>]=?|[-+*/%]|&&|\|\||\?\?)$/;
const LOGICAL = /^(?:&&|\|\||\?\?)$/;
const FUNCTION = /^(?:Function|ArrowFunction|Class)Expression$/;
const NOTHING: ShownValues = () => undefined;

/** An expression's value, after the values that it was computed from: `2 < 1 || true → true`. */
export function resultOf(expression: SyntaxNode | undefined, watch: Watch): ShownValues {
  if (expression === undefined || isEvident(expression)) return NOTHING;
  const result = valueOf(expression, watch);
  const inputs = inputsOf(untyped(expression), watch);
  return (values) => {
    const [from, to] = [inputs(values), result(values)];
    // The expression threw. Its inputs alone would pass for its value.
    if (from !== undefined && to === undefined) return `${from} → no result`;
    return joined([...new Set([from, to])], ' → ');
  };
}

/** The new value of an assignment, the arguments of a call, or the condition of `a && b()`. */
export function effectOf(expression: SyntaxNode | undefined, watch: Watch): ShownValues {
  switch (expression?.type) {
    case 'AssignmentExpression': {
      const isPlain = expression['operator'] === '=';
      return resultOf(isPlain ? child(expression, 'right') : expression, watch);
    }
    case 'UpdateExpression':
      return labelled(expression['prefix'] === true ? 'now' : 'was', valueOf(expression, watch));
    case 'CallExpression':
      return argumentsOf(expression, watch);
    case 'ChainExpression':
      return effectOf(child(expression, 'expression'), watch);
    case 'LogicalExpression':
      return labelled('condition', operandsOf(child(expression, 'left'), watch));
    case 'ConditionalExpression':
      return inputsOf(expression, watch);
    default:
      return NOTHING;
  }
}

/** Whether an expression compares, or chooses between values. */
export function isCondition(expression: SyntaxNode): boolean {
  const node = untyped(expression);
  if (node.type === 'ConditionalExpression') return true;
  return hasOperands(node) && !/^[-+*/%]$/.test(String(node['operator']));
}

function inputsOf(node: SyntaxNode, watch: Watch): ShownValues {
  if (node.type === 'ConditionalExpression') {
    return labelled('condition', operandsOf(child(node, 'test'), watch));
  }
  if (node.type === 'CallExpression') {
    const callee = child(node, 'callee');
    // In `f = (x) => g(1, x)`, the arguments might be taken for those of f.
    const name = callee?.type === 'Identifier' ? `${String(callee['name'])} ` : '';
    return labelled(`${name}called with`, argumentsOf(node, watch, true));
  }
  return hasOperands(node) ? operandsOf(node, watch) : NOTHING;
}

function argumentsOf(call: SyntaxNode, watch: Watch, withLiterals = false): ShownValues {
  const all = children(call, 'arguments');
  if (all.every(isEvident)) return NOTHING;
  const shown = all
    .filter((argument) => !isEvident(argument) || (withLiterals && argument.type === 'Literal'))
    .map((argument) => argumentOf(argument, watch));
  return (values) =>
    joined(
      shown.map((argument) => argument(values)),
      ', ',
    );
}

function argumentOf(argument: SyntaxNode, watch: Watch): ShownValues {
  // A disk has no fields of its own, and `{}` would look like an empty disk.
  const isOfNode =
    argument.type === 'MemberExpression' && child(argument, 'object')?.type === 'ThisExpression';
  if (isOfNode && keyOf(argument, 'property') === 'disk') return () => 'this.disk';
  const spread = argument.type === 'SpreadElement' ? child(argument, 'argument') : undefined;
  if (spread === undefined) return valueOf(argument, watch);
  const shown = valueOf(spread, watch);
  return (values) => shown(values)?.replace(/^/, '...');
}

function hasOperands(node: SyntaxNode): boolean {
  if (node.type === 'UnaryExpression') return node['operator'] === '!';
  const isBinary = node.type === 'LogicalExpression' || node.type === 'BinaryExpression';
  return isBinary && SHOWN_OPERATOR.test(String(node['operator']));
}

/** An expression with the values of its operands in their places. Operands that were not evaluated are left out. */
function operandsOf(expression: SyntaxNode | undefined, watch: Watch, outer = ''): ShownValues {
  if (expression === undefined) return NOTHING;
  const node = untyped(expression);
  if (!hasOperands(node)) return valueOf(expression, watch);
  const operator = String(node['operator']);
  const sides = operator === '!' ? ['argument'] : ['left', 'right'];
  const operands = sides.map((side) => operandsOf(child(node, side), watch, operator));
  const needsBrackets = LOGICAL.test(outer)
    ? LOGICAL.test(operator) && operator !== outer
    : outer !== '';
  return (values) => {
    const texts = operands.flatMap((operand) => operand(values) ?? []);
    if (texts.length === 1 && operator !== '!' && !LOGICAL.test(operator)) texts.push('…');
    const text = joined(texts, ` ${operator} `);
    if (text === undefined) return undefined;
    if (operator === '!') return `!${text}`;
    return needsBrackets && (texts.length > 1 || outer === '!') ? `(${text})` : text;
  };
}

function valueOf(expression: SyntaxNode, watch: Watch): ShownValues {
  const slot = watch(expression);
  return (values) => values.get(slot);
}

function labelled(label: string, shown: ShownValues): ShownValues {
  return (values) => {
    const text = shown(values);
    return text === undefined ? undefined : `${label} ${text}`;
  };
}

/** Whether the source text says all about a value. */
function isEvident(expression: SyntaxNode): boolean {
  const { type } = untyped(expression);
  return type === 'Literal' || FUNCTION.test(type);
}

function joined(texts: readonly (string | undefined)[], between: string): string | undefined {
  const known = texts.filter((text) => text !== undefined);
  return known.length === 0 ? undefined : known.join(between);
}
