// `sort()` without a function compares everything as texts.

import { canBeWrapped } from '../lines/insertions.ts';
import { child, type SyntaxNode } from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import type { Slip, Suspect } from './slip.ts';

export function sortSuspects(node: SyntaxNode): readonly Suspect[] {
  const { method = '', args = [] } = methodCall(node) ?? {};
  if (!['sort', 'toSorted'].includes(method) || args.length > 0 || !canBeWrapped(node)) return [];
  const at = child(child(node, 'callee') ?? node, 'property') ?? node;
  // A typed array is no Array, and sorts numbers as numbers.
  const slipOf = (list: unknown) =>
    Array.isArray(list)
      ? (disorderIn(list, method, at) ??
        keyDisorderIn(list, method, at) ??
        unsortedObjects(list, method, at))
      : undefined;
  return [{ value: node, slipOf }];
}

/** Also looks at digits in texts, like the keys of an object, and at lists that begin with a number, like the entries of a Map. */
function disorderIn(list: readonly unknown[], method: string, at: SyntaxNode): Slip | undefined {
  const heads = list.map((item): unknown => (Array.isArray(item) ? item[0] : item));
  if (!heads.every(isNumeric)) return undefined;
  const numbers = heads.map(Number);
  const first = numbers.findIndex((number, index) => number > (numbers[index + 1] ?? Infinity));
  if (first < 0) return undefined;
  const numberOf = (item: string): string => {
    const head = Array.isArray(list[first]) ? `${item}[0]` : item;
    return typeof heads[first] === 'string' ? `Number(${head})` : head;
  };
  return {
    at,
    what: `${method}() put ${numbers[first]} before ${numbers[first + 1]}, because it compares numbers as texts`,
    cure: `write ${method}((a, b) => ${numberOf('a')} - ${numberOf('b')})`,
  };
}

function unsortedObjects(
  list: readonly unknown[],
  method: string,
  at: SyntaxNode,
): Slip | undefined {
  const isPlain = (item: unknown): boolean =>
    typeof item === 'object' && item !== null && textOf(item) === '[object Object]';
  if (list.length < 2 || !list.every(isPlain)) return undefined;
  return {
    at,
    what: `${method}() left a list of objects as it was, because it compares them as texts`,
    cure: `give it a function that compares their fields, such as ${method}((a, b) => a.time - b.time)`,
  };
}

const textOf = (item: { toString(): string }): string => item.toString();

function isNumeric(value: unknown): boolean {
  return typeof value === 'number' || (typeof value === 'string' && /^-?\d+$/.test(value));
}

/** A key such as `log/10`. The name of a node has no separator, and any fixed order of names will do. */
const NUMBERED_KEY = /^(\D*[^\dA-Za-z])(\d+)$/;

function keyDisorderIn(list: readonly unknown[], method: string, at: SyntaxNode): Slip | undefined {
  const keys = list.map((item) => (typeof item === 'string' ? NUMBERED_KEY.exec(item) : null));
  const first = keys.findIndex((key, index) => {
    const next = keys[index + 1];
    return key?.[1] === next?.[1] && Number(key?.[2]) > Number(next?.[2]);
  });
  if (first < 0) return undefined;
  return {
    at,
    what: `${method}() put '${keys[first]?.[0]}' before '${keys[first + 1]?.[0]}', because it compares texts character by character`,
    cure: 'sort by the number in each text, or pad the numbers with zeros',
  };
}
