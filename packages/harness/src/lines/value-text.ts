import { inspect, types } from 'node:util';

const MOST_PARTS = 4;
const LONGEST_TEXT = 40;
/** The parts of a value's parts are shown only if all fits into this many characters. */
const LONGEST_NESTED = 70;

/**
 * A value of the code under test in a few words: `{ term: 2, log: [9 items] }`. It calls no getter and takes nothing from an iterator,
 * so the run stays the same. `inspect` alone would describe the hardened prototype of each object.
 */
export function valueText(value: unknown): string {
  const nested = textOf(value, 2);
  return nested.length <= LONGEST_NESTED ? nested : textOf(value, 1);
}

/** @param depth how many levels of parts are shown */
function textOf(value: unknown, depth: number): string {
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) {
    return inspect(value, { maxStringLength: LONGEST_TEXT, breakLength: Infinity });
  }
  if (types.isProxy(value)) return '{…}';
  const part = (inner: unknown): string => textOf(inner, depth - 1);
  const field = (key: PropertyKey): string =>
    part(Object.getOwnPropertyDescriptor(value, key)?.value);
  if (types.isNativeError(value)) {
    return depth > 0 && Object.hasOwn(value, 'message')
      ? `an error: ${field('message')}`
      : 'an error';
  }
  if (types.isDate(value)) return `Date(${Date.prototype.getTime.call(value)})`;
  if (types.isRegExp(value)) return 'a regular expression';
  if (Array.isArray(value)) {
    if (depth === 0) return value.length === 1 ? '[1 item]' : `[${value.length} items]`;
    return `[${firstOf(Array.prototype.keys.call(value), field)}]`;
  }
  if (types.isMap(value)) {
    const entry = ([key, inner]: [unknown, unknown]): string => `${part(key)} => ${part(inner)}`;
    return `Map ${depth === 0 ? '{…}' : braced(firstOf(Map.prototype.entries.call(value), entry))}`;
  }
  if (types.isSet(value)) {
    return `Set ${depth === 0 ? '{…}' : braced(firstOf(Set.prototype.values.call(value), part))}`;
  }
  if (Symbol.iterator in value && 'next' in value) return 'an iterator';
  if (depth === 0) return '{…}';
  const name = (key: string): string => (/^[\p{ID_Continue}$]+$/u.test(key) ? key : part(key));
  return braced(firstOf(Object.keys(value), (key) => `${name(key)}: ${field(key)}`));
}

function firstOf<Part>(parts: Iterable<Part>, text: (part: Part) => string): string {
  const texts: string[] = [];
  for (const part of parts) {
    if (texts.length === MOST_PARTS) return `${texts.join(', ')}, …`;
    texts.push(text(part));
  }
  return texts.join(', ');
}

const braced = (inside: string): string => (inside === '' ? '{}' : `{ ${inside} }`);
