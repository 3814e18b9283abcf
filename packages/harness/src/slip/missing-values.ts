// A condition that asks whether a value is missing, and gets that wrong: it takes 0 or '' for none, or tells null from undefined.

import { child, keyOf, nameOf, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';
import { lastName, methodCall } from '../subject/syntax/members.ts';
import { noting, type Slip, type Suspect } from './slip.ts';

const FINDING = new Set(['get', 'at', 'find', 'shift', 'pop']);

/** Returns a function that finds the conditions which may take 0 or '' for none. @param nodes of all files */
export function falsySuspects(
  nodes: readonly SyntaxNode[],
): (node: SyntaxNode) => readonly Suspect[] {
  const noneOfName = new Map(nodes.flatMap(missingName));
  return (node) => {
    const at = conditionOf(node);
    if (at === undefined || !isLookedUp(untyped(at))) return [];
    const zeroIn = zeroesAt(noneOf(at) ?? noneOfName.get(lastName(at) ?? ''));
    if (node['operator'] !== '||')
      return [{ value: at, slipOf: (value) => asFalse(at, zeroIn(value)) }];
    const left = noting(at);
    return [{ value: node, slipOf: () => replacedByOr(at, zeroIn(left.last())) }, left];
  };
}

/** The name of a field or variable whose first value may be missing, and its kind of none. */
function missingName(node: SyntaxNode): readonly (readonly [name: string, none: string])[] {
  const isField = node.type === 'PropertyDefinition';
  if (!isField && node.type !== 'VariableDeclarator') return [];
  const name = isField ? keyOf(node, 'key') : nameOf(child(node, 'id'));
  const first = child(node, isField ? 'value' : 'init');
  const none = first === undefined ? (isField ? 'undefined' : undefined) : noneOf(first);
  return name === undefined || none === undefined ? [] : [[name, none]];
}

/** `null` or `undefined`, if the source shows that the expression may give that. */
function noneOf(typed: SyntaxNode): string | undefined {
  const node = untyped(typed);
  if (node['raw'] === 'null') return 'null';
  const isCount = /^(?:length|size)$/.test(lastName(child(node, 'expression')) ?? '');
  const canBeUndefined =
    (node.type === 'ChainExpression' && !isCount) ||
    node['computed'] === true ||
    nameOf(node) === 'undefined' ||
    FINDING.has(methodCall(node)?.method ?? '');
  return canBeUndefined ? 'undefined' : undefined;
}

function conditionOf(node: SyntaxNode): SyntaxNode | undefined {
  if (node.type === 'IfStatement' || node.type === 'ConditionalExpression')
    return child(node, 'test');
  if (node['operator'] === '!') return child(node, 'argument');
  return /^(?:&&|\|\|)$/.test(String(node['operator'])) ? child(node, 'left') : undefined;
}

const isLookedUp = ({ type }: SyntaxNode): boolean =>
  /^Identifier$|^(?:Member|Call|Chain)Expression$/.test(type);

/** A value that was 0 or '' at a place where it may also be missing. */
interface Zero {
  readonly value: 0 | '';
  /** `null` or `undefined` */
  readonly none: string;
}

/**
 * Returns a function for all values of one expression. A count that is never missing means to ask for 0. So a 0 counts
 * only if the source or the run shows that the value can be missing, and the run may show that after the 0.
 */
function zeroesAt(noneInSource: string | undefined): (value: unknown) => Zero | undefined {
  let none = noneInSource;
  let zero: Zero['value'] | undefined;
  return (value) => {
    const isZero = value === 0 || value === '';
    const isFirstNone = none === undefined && (value === undefined || value === null);
    if (isZero) zero = value;
    if (isFirstNone) none = String(value);
    if (zero === undefined || none === undefined) return undefined;
    return isZero || isFirstNone ? { value: zero, none } : undefined;
  };
}

function asFalse(at: SyntaxNode, zero: Zero | undefined): Slip | undefined {
  if (zero === undefined) return undefined;
  return {
    at,
    what: `this value was ${textOf(zero)}, which counts as false`,
    cure: `to ask whether it is missing, compare it with ${zero.none}`,
    standIns: [{ value: true, change: 'that change' }],
  };
}

function replacedByOr(at: SyntaxNode, zero: Zero | undefined): Slip | undefined {
  if (zero === undefined) return undefined;
  return {
    at,
    what: `this value was ${textOf(zero)}, so || took its right side`,
    cure: 'write ?? instead',
    standIns: [{ value: zero.value, change: 'that change' }],
  };
}

const textOf = ({ value }: Zero): string => (value === 0 ? '0' : "''");

/** `map.get(key) === null`, where the result is undefined, and the other way round. */
export function otherNoneSuspects(node: SyntaxNode): readonly Suspect[] {
  const [operator, at, right] = [node['operator'], child(node, 'left'), child(node, 'right')];
  if ((operator !== '===' && operator !== '!==') || at === undefined) return [];
  if (right?.['raw'] !== 'null' && nameOf(right) !== 'undefined') return [];
  const [written, other] = right?.type === 'Literal' ? [null, undefined] : [undefined, null];
  const slip = {
    at,
    what: `this value was ${other}, and ${operator} tells that from ${written}`,
    cure: `compare it with ${other}`,
    standIns: [{ value: written, change: 'that change' }],
  };
  return [{ value: at, slipOf: (value) => (value === other ? slip : undefined) }];
}
