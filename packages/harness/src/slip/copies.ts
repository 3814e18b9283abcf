// JavaScript compares objects by identity. A message is a copy, so it is never the same object as the one that a node has kept.

import { types } from 'node:util';
import { canBeWrapped } from '../lines/insertions.ts';
import { child, type SyntaxNode, untyped } from '../subject/syntax/syntax.ts';
import { methodCall } from '../subject/syntax/members.ts';
import { mayHaveAnyType, noting, type Slip, type Suspect } from './slip.ts';

const LOOK_UPS = new Set(['includes', 'indexOf', 'has', 'get', 'delete', 'add']);
/** A search through more items, or deeper objects, would slow the run down. */
const MOST_ITEMS = 200;
const MOST_LEVELS = 6;

export function copySuspects(node: SyntaxNode): readonly Suspect[] {
  const operator = String(node['operator']);
  if (/^[<>]=?$/.test(operator)) return ofOrder(node);
  return /^[!=]==?$/.test(operator) ? ofComparison(node) : ofLookUp(node);
}

/** A list that is written out is found in the source. An instance of a class may have an order, through `valueOf`. */
function ofOrder(at: SyntaxNode): readonly Suspect[] {
  const [left, right] = [child(at, 'left'), child(at, 'right')];
  if (!mayBeObject(left) || !mayBeObject(right)) return [];
  if ([left, right].some(({ type }) => type === 'ArrayExpression')) return [];
  const what = `${String(at['operator'])} compared an object or a list as a text`;
  const slip = { at, what, cure: 'compare fields or items one by one' };
  const one = noting(left);
  const slipOf = (other: unknown) => (isPlain(one.last()) || isPlain(other) ? slip : undefined);
  return [one, { value: right, slipOf }];
}

function isPlain(value: unknown): boolean {
  if (!isObject(value) || Array.isArray(value)) return Array.isArray(value);
  return Object.getPrototypeOf(Object.getPrototypeOf(value) ?? {}) === null;
}

function ofComparison(at: SyntaxNode): readonly Suspect[] {
  const [left, right] = [child(at, 'left'), child(at, 'right')];
  if (!mayBeObject(left) || !mayBeObject(right)) return [];
  const other = noting(left);
  const slipOf = (value: unknown): Slip | undefined =>
    isCopy(value, other.last())
      ? {
          at,
          what: `${String(at['operator'])} told two objects apart that have the same content`,
          cure: 'compare their fields or items',
          standIns: [{ value: other.last(), change: 'that change' }],
        }
      : undefined;
  return [other, { value: right, slipOf }];
}

function ofLookUp(node: SyntaxNode): readonly Suspect[] {
  const { receiver, method = '', args: [at] = [] } = methodCall(node) ?? {};
  if (!LOOK_UPS.has(method) || !mayBeObject(at) || !canBeWrapped(receiver)) return [];
  const collection = noting(receiver);
  // No collection can hold an object that is made on the spot.
  const isNew = /^(?:Array|Object)Expression$/.test(untyped(at).type) && method !== 'add';
  const slipOf = (key: unknown): Slip | undefined => {
    const keys = isObject(key) ? keysOf(collection.last()) : [];
    const value = keys.includes(key) ? undefined : keys.find((kept) => isCopy(kept, key));
    if (value === undefined) return undefined;
    return {
      at,
      what: `${method}() did not find this object, though one with the same content was there`,
      cure: Array.isArray(collection.last())
        ? 'search with some or findIndex, and compare the fields'
        : 'use a text or a number as the key',
      ...(!isNew && { standIns: [{ value, change: 'that change' }] }),
    };
  };
  return [collection, { value: at, slipOf }];
}

/** Empty if this is no collection, or a large one. */
function keysOf(collection: unknown): readonly unknown[] {
  if (Array.isArray(collection)) return collection.length > MOST_ITEMS ? [] : collection;
  const isKeyed = types.isMap(collection) || types.isSet(collection);
  return isKeyed && collection.size <= MOST_ITEMS ? [...collection.keys()] : [];
}

function mayBeObject(node: SyntaxNode | undefined): node is SyntaxNode {
  return node !== undefined && node['name'] !== 'undefined' && mayHaveAnyType(node);
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !types.isMap(value) && !types.isSet(value);

const isCopy = (one: unknown, other: unknown): boolean => one !== other && isEqual(one, other, 0);

/** Unlike the report's `isSame`, it meets live objects, which may be deep or have cycles. */
function isEqual(one: unknown, other: unknown, level: number): boolean {
  if (one === other) return true;
  if (!isObject(one) || !isObject(other) || level > MOST_LEVELS) return false;
  const keys = Object.keys(one);
  return (
    keys.length === Object.keys(other).length &&
    keys.every((key) => isEqual(one[key], other[key], level + 1))
  );
}
