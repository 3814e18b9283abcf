import { CLASS_KEY, className, fieldsOfInstance, hasPrivateMembers } from './instance.ts';
import { classOf, hasMore, kindOf } from './kind.ts';
import { isOwner, setOwner } from './owner.ts';
import { MAX_DEPTH, StateError } from './state-error.ts';

/** Plain data as JSON. A value without a JSON form is an object with one key that starts with `$`. */
export type Encoded =
  | null
  | boolean
  | number
  | string
  | readonly Encoded[]
  | { readonly [key: string]: Encoded };

/**
 * Encodes a node's own fields, and checks that they are plain data.
 *
 * An object that is referenced twice is written twice. The kinds of objects are not recognised by
 * `instanceof`, which fails for objects of another realm.
 *
 * @throws {StateError} naming the field that is not plain data
 */
export function encodeFields(fields: Readonly<Record<string, unknown>>): Record<string, Encoded> {
  try {
    setOwner(fields);
    return encodeOwn(fields, '', []);
  } finally {
    setOwner(undefined);
  }
}

/**
 * Plain data as JSON, for traces and `diff`.
 *
 * @param name the value's name in errors
 * @throws {StateError} for data that is not plain, contains itself, or is nested more than 1,000 deep
 */
export function encodeState(state: unknown, name = 'state'): Encoded {
  return encode(state, name, []);
}

const MAKE_A_METHOD =
  'make it a method of the class, or a function of the file. If you meant to call it, add the parentheses';
const KEEP_THE_NODE =
  'write a method. In place of a callback, an object may keep the node, and call its methods';

/** Encodes a value. `path` names it in errors. */
export function encode(value: unknown, path: string, ancestors: readonly object[]): Encoded {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      if (Number.isFinite(value) && !Object.is(value, -0)) return value;
      return { $number: Object.is(value, -0) ? '-0' : String(value) };
    case 'undefined':
      return { $undefined: true };
    case 'bigint':
      return { $bigint: String(value) };
    case 'function':
      throw new StateError(
        path,
        'holds a function',
        ancestors.some((one) => kindOf(one) === 'instance') ? KEEP_THE_NODE : MAKE_A_METHOD,
      );
    case 'symbol':
      throw new StateError(path, 'holds a symbol', 'use a string');
    case 'object':
      return value === null ? null : encodeObject(value, path, ancestors);
  }
}

function encodeObject(value: object, path: string, ancestors: readonly object[]): Encoded {
  if (ancestors.includes(value)) {
    throw new StateError(
      path,
      'contains itself',
      'state is a tree: keep a name or an index instead of the object',
    );
  }
  if (ancestors.length >= MAX_DEPTH) {
    throw new StateError(
      path,
      `is nested more than ${MAX_DEPTH} deep`,
      'keep a list instead of a chain of objects',
    );
  }
  const kind = kindOf(value);
  if (kind === undefined) throw refusedInstance(value, path);
  const within = [...ancestors, value];
  if (kind === 'fields') return encodeOwn(value as Record<string, unknown>, path, within);
  if (hasMore(value, kind)) {
    // Classes of Node.js have a tag, and keep their state under symbols.
    const isBuiltIn = kind === 'instance' && Symbol.toStringTag in value;
    throw isBuiltIn ? refusedInstance(value, path) : refusedExtra(value, path);
  }
  switch (kind) {
    case 'instance':
      if (isOwner(value)) return fieldsOfInstance(value) as Encoded;
      return {
        [CLASS_KEY]: className(value),
        ...encodeOwn(value as Record<string, unknown>, path, within),
      };
    case 'array':
      return encodeList(value as readonly unknown[], path, within);
    case 'map':
      return {
        $map: [...(value as Map<unknown, unknown>)].map(([key, element]) => [
          isEncoded(key) ? key : encode(key, `a key of ${path}`, within),
          isEncoded(element) ? element : encode(element, `${path}.get(${labelOf(key)})`, within),
        ]),
      };
    case 'set':
      return {
        $set: [...(value as Set<unknown>)].map((member) =>
          encode(member, `a member of ${path}`, within),
        ),
      };
    case 'bytes': {
      const numbers = [...(value as unknown as Iterable<number | bigint>)];
      return { $bytes: [classOf(value), numbers.map((number) => encode(number, path, within))] };
    }
  }
}

/** Whether a value is its own encoding. Most values are, and need no path for an error. */
function isEncoded(value: unknown): value is string | boolean | number {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  return typeof value === 'string' || typeof value === 'boolean';
}

function encodeList(list: readonly unknown[], path: string, within: readonly object[]): Encoded {
  const encoded: Encoded[] = [];
  for (let at = 0; at < list.length; at++) {
    const element = list[at];
    encoded.push(isEncoded(element) ? element : encode(element, `${path}[${at}]`, within));
  }
  return encoded;
}

/** Encodes the own fields of an object. The path of the node itself is empty. */
function encodeOwn(
  fields: Readonly<Record<string, unknown>>,
  path: string,
  within: readonly object[],
): Record<string, Encoded> {
  if (hasMore(fields, 'fields')) throw refusedExtra(fields, path);
  const encoded: Record<string, Encoded> = {};
  for (const name of Object.keys(fields)) {
    if (!('value' in (Object.getOwnPropertyDescriptor(fields, name) ?? {}))) {
      throw new StateError(
        pathTo(name, path),
        'is a getter',
        'keep the value, or write a function',
      );
    }
    const field = fields[name];
    const value = isEncoded(field) ? field : encode(field, pathTo(name, path), within);
    if (name !== '__proto__') encoded[escapeKey(name)] = value;
    else defineField(encoded, name, value);
  }
  return encoded;
}

function pathTo(name: string, path: string): string {
  return path === '' ? name : `${path}.${name}`;
}

function refusedInstance(value: object, path: string): StateError {
  const name = classOf(value);
  return name === 'Promise'
    ? new StateError(
        path,
        'holds a Promise',
        'a handler cannot wait: keep what you need to know, and go on when the message comes',
      )
    : new StateError(
        path,
        `holds an instance of ${name}`,
        hasPrivateMembers(value)
          ? 'its members with `#` cannot be copied. Declare them with `private` if the class is yours, or keep its data in a plain object'
          : 'keep its data in a plain object, or in a class of your own that extends no built-in class',
      );
}

const HOW_TO_ADD: ReadonlyMap<string, string> = new Map([
  ['Map', 'brackets do not reach its entries, so use set(key, value) and get(key)'],
  ['Set', 'brackets do not reach its members, so use add(value) and has(value)'],
]);

/** The error for a symbol, a hidden field, or a named field on an array. */
function refusedExtra(value: object, path: string): StateError {
  const [symbol] = Object.getOwnPropertySymbols(value);
  const hidden = Object.getOwnPropertyNames(value).find(
    (name) => name !== 'length' && !Object.prototype.propertyIsEnumerable.call(value, name),
  );
  const names = Object.keys(value);
  const named = names.find((name) => !/^\d+$/.test(name));
  const prefix = path === '' ? '' : `${path}.`;
  if (symbol !== undefined) {
    const at = `${path}[${String(symbol)}]`;
    return new StateError(at, 'is a field named by a symbol', 'name it by a string');
  }
  if (hidden !== undefined) {
    const cure = 'assign it like any other field';
    return new StateError(`${prefix}${hidden}`, 'is a field that is not enumerable', cure);
  }
  return new StateError(
    named === undefined ? `${path}[${names.at(-1)}]` : `${prefix}${named}`,
    `is a field of ${classOf(value) === 'Array' ? 'an Array' : `a ${classOf(value)}`}`,
    HOW_TO_ADD.get(classOf(value)) ?? 'keep it in a field of its own',
  );
}

/** Sets a field of any name. Assigning to `__proto__` would change the object's prototype instead. */
export function defineField(object: object, name: string, value: unknown): void {
  Object.defineProperty(object, name, {
    value,
    enumerable: true,
    configurable: true,
    writable: true,
  });
}

function escapeKey(key: string): string {
  return key.startsWith('$') ? `$${key}` : key;
}

function labelOf(key: unknown): string {
  return typeof key === 'string'
    ? JSON.stringify(key)
    : typeof key === 'object'
      ? '…'
      : String(key);
}
