import { encode, encodeFields, type Encoded } from './encode.ts';
import { fieldsOfInstance } from './instance.ts';
import { kindOf } from './kind.ts';
import { setOwner } from './owner.ts';
import { StateError } from './state-error.ts';

type Fields = Readonly<Record<string, Encoded>>;

/**
 * Encodes a node's fields, and reuses the unchanged parts of the previous encoding `before`. A
 * comparison of the two can then skip those parts, which are most of a large state. Only changed parts
 * are checked for plain data.
 *
 * @throws {StateError} naming the field that is not plain data
 */
export function encodeFieldsAfter(
  fields: Readonly<Record<string, unknown>>,
  before: Fields | undefined,
): Fields {
  if (before === undefined) return encodeFields(fields);
  try {
    setOwner(fields);
    return fieldsAfter(fields, before) as Fields;
  } catch (error) {
    // This pass keeps no paths. `encodeFields` finds the path and throws.
    if (error instanceof StateError) encodeFields(fields);
    throw error;
  } finally {
    setOwner(undefined);
  }
}

export function encodeAfter(value: unknown, before: Encoded | undefined): Encoded {
  if (typeof value !== 'object' || value === null) {
    const isAsBefore = before !== undefined && value === before && !Object.is(value, -0);
    return isAsBefore ? before : encode(value, '', []);
  }
  if (typeof before !== 'object' || before === null) return encode(value, '', []);
  const kind = kindOf(value);
  if (kind === 'array' && Array.isArray(before)) {
    return listAfter(value as unknown[], before as readonly Encoded[]);
  }
  if (Array.isArray(before)) return encode(value, '', []);
  const known = before as Fields;
  if (kind === 'fields') return fieldsAfter(value as Record<string, unknown>, known);
  if (kind === 'instance') return fieldsAfter(fieldsOfInstance(value), known);
  if (kind === 'map' && Array.isArray(known['$map'])) {
    const entries = known['$map'] as readonly EncodedEntry[];
    const after = entriesAfter(value as Map<unknown, unknown>, entries);
    return after === entries ? before : { $map: after };
  }
  if (kind === 'set' && Array.isArray(known['$set'])) {
    const members = known['$set'] as readonly Encoded[];
    const after = listAfter([...(value as Set<unknown>)], members);
    return after === members ? before : { $set: after };
  }
  return encode(value, '', []);
}

type EncodedEntry = readonly [key: Encoded, value: Encoded];

function entriesAfter(
  map: ReadonlyMap<unknown, unknown>,
  before: readonly EncodedEntry[],
): readonly EncodedEntry[] {
  let changed: EncodedEntry[] | undefined;
  let at = 0;
  for (const [key, value] of map) {
    const old = before[at];
    const newKey = encodeAfter(key, old?.[0]);
    const newValue = encodeAfter(value, old?.[1]);
    const isSame = old !== undefined && newKey === old[0] && newValue === old[1];
    if (changed !== undefined) changed.push(isSame ? old : [newKey, newValue]);
    else if (!isSame) changed = [...before.slice(0, at), [newKey, newValue]];
    at += 1;
  }
  return changed ?? (at === before.length ? before : before.slice(0, at));
}

function listAfter(list: readonly unknown[], before: readonly Encoded[]): readonly Encoded[] {
  let changed: Encoded[] | undefined;
  for (let at = 0; at < list.length; at++) {
    const old = before[at];
    const now = encodeAfter(list[at], old);
    if (changed === undefined && now === old && at < before.length) continue;
    changed ??= before.slice(0, at);
    changed.push(now);
  }
  return changed ?? (list.length === before.length ? before : before.slice(0, list.length));
}

function fieldsAfter(fields: Readonly<Record<string, unknown>>, before: Fields): Encoded {
  const names = Object.keys(fields);
  let changed: Record<string, Encoded> | undefined;
  for (let at = 0; at < names.length; at++) {
    const name = names[at] as string;
    // `encode` escapes such names.
    if (name.charCodeAt(0) === DOLLAR || name === '__proto__') return encode(fields, '', []);
    const old = before[name];
    // An inherited method, such as `toString`, is not a field of `before`.
    const now =
      typeof old === 'function' ? encode(fields[name], '', []) : encodeAfter(fields[name], old);
    if (changed === undefined && now === old) continue;
    changed ??= taken(names, at, before);
    changed[name] = now;
  }
  if (changed !== undefined) return changed;
  return hasMoreNames(before, names.length) ? taken(names, names.length, before) : before;
}

const DOLLAR = 0x24;

function taken(names: readonly string[], count: number, from: Fields): Record<string, Encoded> {
  return Object.fromEntries(names.slice(0, count).map((name) => [name, from[name] as Encoded]));
}

function hasMoreNames(fields: Fields, count: number): boolean {
  let left = count;
  // Encoded objects have no inherited enumerable fields.
  for (const _ in fields) if (left-- === 0) return true;
  return false;
}
