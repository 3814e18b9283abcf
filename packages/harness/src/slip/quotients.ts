// Java, C and Go round a quotient of whole numbers down. JavaScript does not, so `5 / 2 + 1` asks for four votes.

import { child, nameOf, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';
import { lastName, methodCall } from '../subject/syntax/members.ts';
import { nodesIn } from '../subject/syntax/walk.ts';
import type { Slip, Suspect } from './slip.ts';

const ROUNDING = new Set(['floor', 'ceil', 'round', 'trunc']);

/**
 * Returns a function that finds the divisions of a count by a constant that nothing rounds. Other quotients are left out:
 * a rounded delay gives another run, which may pass by chance.
 *
 * @param nodes of all files
 */
export function quotientSuspects(
  nodes: readonly SyntaxNode[],
): (node: SyntaxNode) => readonly Suspect[] {
  // A fraction in an index is a slip in any case, and `indexSuspects` finds it.
  const indexes = nodes.flatMap(
    (node) => (node['computed'] === true && child(node, 'property')) || [],
  );
  // `votes >= count / 2` is a majority of an odd count, and would be none with a rounded half.
  const compared = nodes
    .filter((node) => /^[<>]=?$/.test(String(node['operator'])))
    .flatMap((node) => [child(node, 'left'), child(node, 'right')]);
  const leftOut = new Set([
    ...[...nodes.filter(isRounding), ...indexes].flatMap(nodesIn),
    ...compared,
  ]);
  const counts = new Set(nodes.flatMap(nameOfCount));
  const isCount = (node: SyntaxNode | undefined): boolean =>
    hasTerm(node, (term) => isSize(term) || counts.has(lastName(term) ?? ''));
  return (at) => {
    if (at['operator'] !== '/' || child(at, 'right')?.type !== 'Literal') return [];
    if (leftOut.has(at) || !isCount(child(at, 'left'))) return [];
    const slipOf = (value: unknown): Slip | undefined =>
      typeof value === 'number' && Number.isFinite(value) && !Number.isInteger(value)
        ? {
            at,
            what: `this division gave the fraction ${value}`,
            cure: '/ does not round in JavaScript',
            standIns: [{ value: Math.floor(value), change: 'Math.floor around it' }],
          }
        : undefined;
    return [{ value: at, slipOf }];
  };
}

function isRounding(node: SyntaxNode): boolean {
  const { receiver, method = '' } = methodCall(node) ?? {};
  return nameOf(receiver) === 'Math' && ROUNDING.has(method);
}

/** `servers` of `const servers = this.peers.length + 1`. */
function nameOfCount(node: SyntaxNode): readonly string[] {
  const name = node.type === 'VariableDeclarator' ? nameOf(child(node, 'id')) : undefined;
  return name !== undefined && hasTerm(child(node, 'init'), isSize) ? [name] : [];
}

const isSize = (node: SyntaxNode): boolean => /^(?:length|size)$/.test(lastName(node) ?? '');

/** Whether the expression is such a term, or a sum or a difference with one. */
function hasTerm(typed: SyntaxNode | undefined, isWanted: (term: SyntaxNode) => boolean): boolean {
  if (typed === undefined) return false;
  const node = untyped(typed);
  if (node['operator'] !== '+' && node['operator'] !== '-') return isWanted(node);
  return hasTerm(child(node, 'left'), isWanted) || hasTerm(child(node, 'right'), isWanted);
}
