// A countdown has its limit where it begins, as in `triesLeft = 1000`. Its comparison is only with 0.

import type { SourceFile } from '../subject/check.ts';
import { child, keyOf, nameOf, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { lastName } from '../subject/syntax/members.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import { looksConstant, textOf } from './written-numbers.ts';

export interface Countdown {
  /** The constants from which it counts. All have the same text. */
  readonly starts: readonly [SyntaxNode, ...SyntaxNode[]];
  /** `--left`, `left--`, `left -= 1` or `left = left - 1` */
  readonly steps: readonly SyntaxNode[];
  /** Its first check for 0. */
  readonly check: SyntaxNode;
}

/** The fields and variables of a file that are set to one constant, decreased, and compared with 0. It knows them by their names. */
export function countdownsIn(file: SourceFile, program: SyntaxNode): readonly Countdown[] {
  const nodes = nodesIn(program);
  const names = new Set(nodes.flatMap((node) => decreasedName(node) ?? []));
  return [...names].flatMap((name) => {
    const [first, ...others] = nodes.flatMap((node) => startOfCount(node, name) ?? []);
    const [check] = nodes.flatMap((node) => checkOf(node, name) ?? []);
    if (first === undefined || check === undefined) return [];
    if (others.some((node) => textOf({ file, node }) !== textOf({ file, node: first }))) return [];
    const steps = nodes.filter((node) => decreasedName(node) === name);
    return { starts: [first, ...others] as const, steps, check };
  });
}

function decreasedName(node: SyntaxNode): string | undefined {
  if (node['operator'] === '--') return lastName(child(node, 'argument'));
  const [name, right] = [lastName(child(node, 'left')), child(node, 'right')];
  if (node['operator'] === '-=') return name;
  const isDifference = node['operator'] === '=' && right?.['operator'] === '-';
  return isDifference && lastName(child(right, 'left')) === name ? name : undefined;
}

/** The constant that this node gives to the name. A 0 only says that no count is under way. */
function startOfCount(node: SyntaxNode, name: string): SyntaxNode | undefined {
  const isField = /^Property(?:Definition)?$/.test(node.type) && node['shorthand'] !== true;
  const [target, value] = isField
    ? [keyOf(node, 'key'), child(node, 'value')]
    : node['operator'] === '='
      ? [lastName(child(node, 'left')), child(node, 'right')]
      : [nameOf(child(node, 'id')), child(node, 'init')];
  if (target !== name || value === undefined) return undefined;
  return looksConstant(value) && value['value'] !== 0 ? value : undefined;
}

/** `left === 0`, `0 >= --left`, `left < 1`, `!left` or `if (left)`. */
function checkOf(node: SyntaxNode, name: string): SyntaxNode | undefined {
  const isCount = (side?: SyntaxNode): boolean =>
    side !== undefined && (decreasedName(side) ?? lastName(side)) === name;
  const operator = String(node['operator']);
  if (operator === '!') return isCount(child(node, 'argument')) ? node : undefined;
  if (node.type === 'IfStatement')
    return isCount(child(node, 'test')) ? child(node, 'test') : undefined;
  if (!/^(?:[<>]=?|[!=]==?)$/.test(operator)) return undefined;
  const [left, right] = [child(node, 'left'), child(node, 'right')];
  const isBelowOne = right?.['value'] === 1 && (operator === '<' || operator === '>=');
  const isCheck = isCount(left)
    ? right?.['value'] === 0 || isBelowOne
    : isCount(right) && left?.['value'] === 0;
  return isCheck ? node : undefined;
}
