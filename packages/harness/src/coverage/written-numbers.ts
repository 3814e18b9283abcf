// Finds the places in a student's files at which the number of a limit is written.

import { endOf, startOf } from '../lines/insertions.ts';
import type { SourceFile } from '../subject/check.ts';
import { lastName } from '../subject/syntax/members.ts';
import { child, keyOf, nameOf, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';

/** A number as code writes it: `1000`, `2 ** 16` or `50 * ROUND_TRIP_MS`. */
export interface WrittenNumber {
  readonly file: SourceFile;
  readonly node: SyntaxNode;
  /** Of the constant or field that it is the value of. */
  readonly name?: string;
}

/** The number that `node` is, unless it is only a part of one. */
export function numberAt(
  file: SourceFile,
  node: SyntaxNode,
  parent: SyntaxNode | undefined,
): WrittenNumber | undefined {
  if (parent === undefined || !isWrittenNumber(node) || isWrittenNumber(parent)) return undefined;
  if (parent['key'] === node) return undefined;
  return { file, node, name: declaredName(parent) };
}

/**
 * Whether another bound needs an edit of this number: it is the bound itself, a copy in one of its scopes, or
 * the value of the bound's name. The caller checks that a named number had the bound's value.
 */
export function isNumberOf(
  number: WrittenNumber,
  bound: WrittenNumber,
  scopes: readonly SyntaxNode[],
): boolean {
  if (!isWrittenNumber(bound.node))
    return number.name !== undefined && number.name === lastName(bound.node);
  return (
    number.file === bound.file &&
    scopes.some((scope) => isWithin(number.node, scope)) &&
    textOf(number) === textOf(bound)
  );
}

export const textOf = ({ file, node }: WrittenNumber): string =>
  file.text.slice(startOf(node), endOf(node));

/** The constants from which a number is computed. */
export const namesIn = (number: WrittenNumber): readonly string[] =>
  textOf(number).match(/#?\b[A-Z][A-Z\d_]*\b/g) ?? [];

/** A written number, or a name in capitals, which by custom is a constant. */
export function looksConstant(node: SyntaxNode): boolean {
  return isWrittenNumber(node) || /^#?[A-Z][A-Z\d_]*$/.test(lastName(node) ?? '');
}

/** A written number or any name. Only a run shows whether the name always has one value. */
export function mayBeConstant(node: SyntaxNode): boolean {
  return isWrittenNumber(node) || lastName(node) !== undefined;
}

function isWrittenNumber(typed: SyntaxNode): boolean {
  const node = untyped(typed);
  if (node.type === 'Literal') return typeof node['value'] === 'number';
  if (!/^(?:[-+*/]|\*\*|<<)$/.test(String(node['operator']))) return false;
  const [left, right] = [child(node, 'left'), child(node, 'right')];
  return left !== undefined && right !== undefined && looksConstant(left) && looksConstant(right);
}

function declaredName(node: SyntaxNode): string | undefined {
  if (node.type === 'VariableDeclarator') return nameOf(child(node, 'id'));
  return /^Property(?:Definition)?$/.test(node.type) ? keyOf(node, 'key') : undefined;
}

const isWithin = (inner: SyntaxNode, outer: SyntaxNode): boolean =>
  startOf(inner) >= startOf(outer) && endOf(inner) <= endOf(outer);
