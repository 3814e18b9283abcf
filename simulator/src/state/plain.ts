import { encodeFields } from './encode.ts';
import { hasMore, kindOf } from './kind.ts';
import { isOwner, setOwner } from './owner.ts';
import { MAX_DEPTH } from './state-error.ts';

/**
 * Checks that a node's own fields are plain data. It accepts the same data as `encodeFields`, in a
 * tenth of the time and without allocating.
 *
 * @returns the number of values, keys and elements included, as a measure of the check's cost
 * @throws {StateError} naming the field that is not plain data
 */
export function checkFields(fields: Readonly<Record<string, unknown>>): number {
  try {
    setOwner(fields);
    return countOwn(fields, 0);
  } catch (error) {
    // This pass keeps no paths. `encodeFields` finds the path and throws.
    if (error === REFUSED) encodeFields(fields);
    throw error;
  } finally {
    setOwner(undefined);
  }
}

const REFUSED: unique symbol = Symbol('refused');

/** @param depth the number of objects around the value, without the node itself */
function count(value: unknown, depth: number): number {
  switch (typeof value) {
    case 'object':
      return value === null ? 1 : countObject(value, depth);
    case 'function':
    case 'symbol':
      throw REFUSED;
    default:
      return 1;
  }
}

function countObject(value: object, depth: number): number {
  // A cycle has no end, so it reaches this limit too.
  if (depth >= MAX_DEPTH) throw REFUSED;
  const kind = kindOf(value);
  if (kind === undefined) throw REFUSED;
  if (kind === 'instance' && isOwner(value)) return 1;
  const inside = depth + 1;
  if (kind === 'fields' || kind === 'instance')
    return 1 + countOwn(value as Record<string, unknown>, inside);
  if (hasMore(value, kind)) throw REFUSED;
  let parts = 1;
  switch (kind) {
    case 'array':
      return parts + countElements(value as unknown[], inside);
    case 'map':
      for (const [key, element] of value as Map<unknown, unknown>) {
        parts += count(key, inside) + count(element, inside);
      }
      return parts;
    case 'set':
      for (const member of value as Set<unknown>) parts += count(member, inside);
      return parts;
    case 'bytes':
      // The elements are numbers and need no check.
      return parts;
  }
}

/** Long lists hold mostly names or numbers, which need no call. */
function countElements(list: readonly unknown[], depth: number): number {
  let parts = 0;
  for (let at = 0; at < list.length; at++) {
    const element = list[at];
    parts += typeof element === 'string' || typeof element === 'number' ? 1 : count(element, depth);
  }
  return parts;
}

function countOwn(fields: Readonly<Record<string, unknown>>, depth: number): number {
  if (hasMore(fields, 'fields')) throw REFUSED;
  let parts = 0;
  for (const name of Object.keys(fields)) {
    const property = Object.getOwnPropertyDescriptor(fields, name);
    if (property === undefined || !('value' in property)) throw REFUSED;
    parts += count(property.value, depth);
  }
  return parts;
}
