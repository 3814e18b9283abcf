// A wrong or missing character that still gives valid code.

import { endOf, startOf } from '../lines/insertions.ts';
import { lastName } from '../subject/syntax/members.ts';
import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';
import type { Slip } from './slip.ts';

export function mistypedSlips(node: SyntaxNode): readonly Slip[] {
  return [caretAsPower, swappedSign, undoneStep, defaultInASum, plainQuotes].flatMap(
    (rule) => rule(node) ?? [],
  );
}

/** `40 * 2 ^ tries` is `(40 * 2) ^ tries`. */
function caretAsPower(at: SyntaxNode): Slip | undefined {
  const left = at['operator'] === '^' ? child(at, 'left') : undefined;
  const base = left?.['operator'] === '*' ? child(left, 'right') : left;
  // Code that means bits writes `0b10` or `0x2`.
  if (!/^(?:2|10|\d\.\d+)$/.test(String(base?.['raw']))) return undefined;
  return { at, what: '^ is the exclusive or of bits', cure: 'for a power, write **' };
}

/** `count =+ 1` or `count=+1`. `count=-1` and `direction = +1` may be meant. */
function swappedSign(at: SyntaxNode): Slip | undefined {
  const right = at['operator'] === '=' ? child(at, 'right') : undefined;
  const sign = right?.type === 'UnaryExpression' ? String(right['operator']) : '';
  const number = right && child(right, 'argument');
  if (right === undefined || number === undefined || !/^[+-]$/.test(sign)) return undefined;
  // The parser drops brackets, so one of them looks like a space.
  const hasSpace = startOf(number) > startOf(right) + 1 && endOf(number) === endOf(right);
  const isAtTheEquals = startOf(right) - endOf(child(at, 'left') ?? at) < ' = '.length;
  const isPlusANumber = sign === '+' && typeof number['value'] === 'number' && isAtTheEquals;
  if (!hasSpace && !isPlusANumber) return undefined;
  return { at, what: `=${sign} replaces the old value`, cure: `write ${sign}=` };
}

function undoneStep(at: SyntaxNode): Slip | undefined {
  const [left, right] = at['operator'] === '=' ? [child(at, 'left'), child(at, 'right')] : [];
  const stepped = right?.['prefix'] === false ? child(right, 'argument') : undefined;
  if (!isSamePath(left, stepped)) return undefined;
  return {
    at,
    what: `${String(right?.['operator'])} gives the old value, and = puts that back`,
    cure: 'leave out the assignment',
  };
}

/** For paths such as `n` and `this.a.n`. */
function isSamePath(one: SyntaxNode | undefined, other: SyntaxNode | undefined): boolean {
  if (one === undefined || one.type !== other?.type) return false;
  if (one.type === 'ThisExpression') return true;
  if (lastName(one) === undefined || lastName(one) !== lastName(other)) return false;
  return one.type === 'Identifier' || isSamePath(child(one, 'object'), child(other, 'object'));
}

function defaultInASum(at: SyntaxNode): Slip | undefined {
  const operator = String(at['operator']);
  const sum = operator === '??' || operator === '||' ? child(at, 'right') : undefined;
  if (sum?.['operator'] !== '+' || child(sum, 'left')?.['value'] !== 0) return undefined;
  // Brackets around the sum end after it.
  if (endOf(sum) !== endOf(at)) return undefined;
  return {
    at,
    what: `+ binds more tightly than ${operator}, so it adds only to the default`,
    cure: `write \`(value ${operator} 0) + …\``,
  };
}

function plainQuotes(at: SyntaxNode): Slip | undefined {
  const text = at.type === 'Literal' ? at['value'] : undefined;
  if (typeof text !== 'string' || !/\$\{[^}]+\}/.test(text)) return undefined;
  return { at, what: 'these quotes put no value into the text', cure: 'use backticks' };
}
