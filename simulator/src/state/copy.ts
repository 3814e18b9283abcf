// Copies plain data. A host bundles this module with a node's code, so that copies consist of that
// realm's objects. It imports only from this folder.

import { defineField, encode, encodeFields } from './encode.ts';
import { fieldsOfInstance, STATELESS } from './instance.ts';
import { FULL_LOOKS, hasMore, kindOf, type TypedArray } from './kind.ts';
import { setOwner } from './owner.ts';
import { MAX_DEPTH } from './state-error.ts';

/**
 * A deep copy of plain data. An object that is referenced twice becomes two copies.
 *
 * Copies are objects of this realm, except for typed arrays and instances, which keep their class. Copies of frozen objects are not frozen.
 *
 * @param name the value's name in errors
 * @throws {StateError} for data that is not plain, contains itself, or is nested more than 1,000 deep
 */
export function copyState<State>(state: State, name = 'state'): State {
  try {
    depth = 0;
    isFull = true;
    return copyAny(state) as State;
  } catch (error) {
    // The fast pass keeps no paths. The slow `encode` finds the path and throws.
    if (error === REFUSED) encode(state, name, []);
    throw error === REFUSED ? new TypeError(`${name} changed while it was copied`) : error;
  }
}

/**
 * A copy of a node's own fields that holds no code, so that it can go to another thread. An instance
 * becomes a plain object with the name of its class under `@class`, as in a trace.
 *
 * @throws {StateError} naming the field that is not plain data
 */
export function dataOfFields(fields: Readonly<Record<string, unknown>>): Record<string, unknown> {
  keepsClasses = false;
  setOwner(fields);
  try {
    return Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [name, copyState(value, name)]),
    );
  } finally {
    keepsClasses = true;
    setOwner(undefined);
  }
}

/**
 * A copy of a node: an object of the same class with copies of the fields. The constructor does not
 * run.
 *
 * The copy must act as the node would. So two references to one object lead to one copy, and a
 * constant that cannot change is not copied: code may compare it with `===`.
 *
 * @throws {StateError} naming the field that is not plain data
 */
export function copyInstance<Instance extends object>(instance: Instance): Instance {
  try {
    depth = 0;
    isFull = true;
    const copy = shallowInstance(instance);
    copies = new Map<object, object>().set(instance, copy);
    return copyFields(instance, copy) as Instance;
  } catch (error) {
    if (error === REFUSED) encodeFields(instance as Record<string, unknown>);
    throw error === REFUSED ? new TypeError('the node changed while it was copied') : error;
  } finally {
    copies = undefined;
  }
}

const REFUSED: unique symbol = Symbol('refused');
let depth = 0;
/** Whether objects are checked for symbols and hidden fields. */
let isFull = true;
let keepsClasses = true;
/** While a node is copied: the finished copy of each object. */
let copies: Map<object, object> | undefined;

function copyAny(value: unknown): unknown {
  if (typeof value !== 'object') {
    if (typeof value === 'function' || typeof value === 'symbol') throw REFUSED;
    return value;
  }
  if (value === null) return null;
  const known = copies?.get(value);
  if (known !== undefined) return known;
  if (depth === MAX_DEPTH) throw REFUSED;
  depth += 1;
  const copy = copyObject(value);
  depth -= 1;
  if (copies === undefined) return copy;
  const kept = isConstant(value, copy) ? value : copy;
  copies.set(value, kept);
  return kept;
}

/** Whether an object is frozen, and none of its parts needed a copy. Freezing does not stop a Map or a Set from changing. */
function isConstant(value: object, copy: object): boolean {
  if (Object.isExtensible(value) || !Object.isFrozen(value)) return false;
  if (!Array.isArray(value) && kindOf(value) !== 'fields') return false;
  const parts = Object.values(copy);
  return Object.values(value).every((part, at) => Object.is(part, parts[at]));
}

function copyObject(value: object): object {
  // A spread is twice as fast as setting field by field, because the copy has its final shape at once.
  if (Object.getPrototypeOf(value) === Object.prototype) return copyFields(value, { ...value });
  const kind = kindOf(value);
  if (kind === 'fields') {
    const copy = { ...value };
    if (Object.getPrototypeOf(value) === null) Object.setPrototypeOf(copy, null);
    return copyFields(value, copy);
  }
  // The copy would lose symbols and hidden fields.
  if (kind === undefined || hasMore(value, kind)) throw REFUSED;
  switch (kind) {
    case 'instance':
      if (!keepsClasses) return copyFields(value, fieldsOfInstance(value));
      if (STATELESS in value && Object.keys(value).length === 0) return value;
      return copyFields(value, shallowInstance(value));
    case 'array':
      return copyArray(value as unknown[]);
    case 'map': {
      const copy = new Map<unknown, unknown>();
      for (const [key, element] of value as Map<unknown, unknown>) {
        copy.set(copyAny(key), copyAny(element));
      }
      return copy;
    }
    case 'set': {
      const copy = new Set<unknown>();
      for (const member of value as Set<unknown>) copy.add(copyAny(member));
      return copy;
    }
    case 'bytes':
      return (value as TypedArray).slice();
  }
}

function shallowInstance(instance: object): object {
  const copy = Object.create(Object.getPrototypeOf(instance) as object | null) as object;
  const [from, to] = [instance, copy] as [Record<string, unknown>, Record<string, unknown>];
  for (const name of Object.keys(from)) {
    // Assigning is faster, but would call an inherited setter.
    if (name in to) defineField(to, name, from[name]);
    else to[name] = from[name];
  }
  return copy;
}

/** Turns a shallow copy into a deep one. */
function copyFields(from: object, shallow: object): object {
  // The copy would lose symbols and hidden fields.
  if (isFull && hasMore(from, 'fields')) throw REFUSED;
  const copy = shallow as Record<string, unknown>;
  for (const name in copy) {
    const value = copy[name];
    if (typeof value === 'object' && value !== null) {
      if (Object.hasOwn(copy, name)) copy[name] = copyAny(value);
    } else if (typeof value === 'function' || typeof value === 'symbol') {
      if (Object.hasOwn(copy, name)) throw REFUSED;
    }
  }
  return copy;
}

function copyArray(array: readonly unknown[]): unknown[] {
  const { length } = array;
  const copy: unknown[] = [];
  const wasFull = isFull;
  for (let at = 0; at < length; at++) {
    if (at === FULL_LOOKS) isFull = false;
    const element = array[at];
    if (typeof element === 'object') copy.push(copyAny(element));
    else if (element === undefined && !(at in array)) copy.length = at + 1;
    else if (typeof element === 'function' || typeof element === 'symbol') throw REFUSED;
    else copy.push(element);
  }
  isFull = wasFull;
  return copy;
}
