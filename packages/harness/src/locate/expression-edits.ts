// Edits that mend a wrong operator, number or call.

import { endOf, startOf, textOf } from '../mutation/change.ts';
import { child, children, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { type Edit, OFTEN, operand, replacement, SELDOM, SOMETIMES } from './edit.ts';

type Alternative = readonly [text: string, weight: number];

export function expressionEdits(
  node: SyntaxNode,

  code: string,
): readonly Edit[] {
  return ofExpression(node, code).map(([now, weight]) => replacement(node, now, code, weight));
}

function ofExpression(
  node: SyntaxNode,

  code: string,
): readonly Alternative[] {
  switch (node.type) {
    case 'BinaryExpression':
    case 'LogicalExpression':
    case 'AssignmentExpression':
      return ofOperator(node, code);
    case 'UnaryExpression':
      return node['operator'] === '!' ? alone([child(node, 'argument')], code, SOMETIMES) : [];
    case 'Literal':
      return ofLiteral(node['value']);
    case 'CallExpression':
      return ofCall(node, code);
    default:
      return [];
  }
}

function alone(
  parts: readonly (SyntaxNode | undefined)[],
  code: string,
  weight = OFTEN,
): readonly Alternative[] {
  return parts.flatMap((part) => (part === undefined ? [] : [[textOf(part, code), weight]]));
}

/** The likeliest other operator comes first. */
const OPERATORS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '>', '!==', '>='],
  '<=': ['<', '>=', '===', '>'],
  '>': ['>=', '<', '!==', '<='],
  '>=': ['>', '<=', '===', '<'],
  '===': ['>=', '<=', '!=='],
  '!==': ['<', '>', '==='],
  '+': ['-'],
  '-': ['+'],
  '&&': ['||'],
  '||': ['&&', '??'],
  '+=': ['=', '-='],
  '-=': ['+='],
  '??=': ['='],
};

/** These operators have a result of the type of their operands. */
const KEEPS_TYPE = /^([-+*/%&|]|\?\?)$/;

function ofOperator(node: SyntaxNode, code: string): readonly Alternative[] {
  const [left, right] = [child(node, 'left'), child(node, 'right')];
  if (left === undefined || right === undefined) return [];
  const operator = String(node['operator']);
  if (operator === '=') return ofAssignment(textOf(left, code), right, code);
  const [head, tail] = [
    code.slice(startOf(node), endOf(left)),
    code.slice(endOf(left), endOf(node)),
  ];
  const hasOrder = ![left, right].some(isNoNumber);
  const others = (OPERATORS[operator.replace(/^[=!]=$/, '$&=')] ?? [])
    .map((other, at) => [other, at === 0 && /[<>]/.test(other) ? OFTEN : SOMETIMES] as const)
    .filter(([other]) => hasOrder || !/[<>]/.test(other))
    .map(([other, weight]): Alternative => [head + tail.replace(operator, other), weight]);
  const variables = [left, right].filter(({ type }) => type !== 'Literal');
  if (!KEEPS_TYPE.test(operator)) return others;
  return [...alone(variables, code, variables.length === 1 ? OFTEN : SOMETIMES), ...others];
}

/** esbuild writes `void 0` for `undefined`. */
function isNoNumber({ type, value, operator }: SyntaxNode): boolean {
  if (type === 'Literal') return typeof value !== 'number';
  return operator === 'void' || /^(Object|Array|New|Template|Arrow)/.test(type);
}

/** A late message must often neither lower a number nor replace a value. */
function ofAssignment(target: string, right: SyntaxNode, code: string): readonly Alternative[] {
  if (isNoNumber(right) || right.type === 'Literal') return [];
  const value = textOf(right, code);
  return [
    [`${target} = Math.max(${target}, ${value})`, OFTEN],
    [`${target} ??= ${value}`, SELDOM],
    [`${target} += ${value}`, SELDOM],
    [`${target} = ${operand(right, code)} + 1`, SOMETIMES],
    [`${target} = ${operand(right, code)} - 1`, SELDOM],
  ];
}

/** Larger numbers are limits or delays. A test that passes with another one may still hide the mistake. */
const LARGEST_COUNT = 3;

function ofLiteral(value: unknown): readonly Alternative[] {
  if (typeof value === 'boolean') return [[String(!value), SOMETIMES]];
  if (typeof value !== 'number' || !Number.isInteger(value) || value > LARGEST_COUNT) return [];
  return [value - 1, value + 1].map((other) => [String(other), SOMETIMES]);
}

const OPPOSITES = [
  ['max', 'min'],
  ['floor', 'ceil'],
  ['some', 'every'],
  ['push', 'unshift'],
  ['pop', 'shift'],
  ['find', 'findLast'],
];

const SELECTS = /^(filter|slice|sort|toSorted|reverse|toReversed)$/;

function ofCall(call: SyntaxNode, code: string): readonly Alternative[] {
  const callee = child(call, 'callee');
  const object = callee && child(callee, 'object');
  if (callee === undefined || object === undefined) return [];
  const name = keyOf(callee, 'property') ?? '';
  const owner = operand(object, code);
  const args = children(call, 'arguments');
  const rest = code.slice(endOf(callee), endOf(call));
  const found: Alternative[] = [];
  const opposite = OPPOSITES.find((pair) => pair.includes(name))?.find((one) => one !== name);
  if (opposite !== undefined) found.push([`${owner}.${opposite}${rest}`, OFTEN]);
  if (SELECTS.test(name)) found.push([owner, OFTEN]);
  if (/^(sort|toSorted)$/.test(name) && args.length === 0)
    found.push([`${owner}.${name}((a, b) => a - b)`, OFTEN]);
  if (nameOf(object) === 'Math') found.push(...alone(args, code));
  const [key, value] = args;
  if (name === 'set' && key !== undefined && value !== undefined && !isNoNumber(value)) {
    const [at, now] = [textOf(key, code), textOf(value, code)];
    found.push([`${owner}.set(${at}, Math.max(${owner}.get(${at}) ?? 0, ${now}))`, SOMETIMES]);
  }
  return found;
}
