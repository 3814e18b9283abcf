import { inspect, types } from 'node:util';

const MOST_PARTS = 4;
const LONGEST_TEXT = 40;

/**
 * A value of the code under test in a few words: `{ term: 2, log: [3 items] }`. It calls no getter, so the run stays the same.
 * `inspect` alone would describe the hardened prototype of each object.
 */
export function valueText(value: unknown): string {
  if (typeof value !== 'object' || value === null || isClosed(value)) return outline(value);
  const isList = Array.isArray(value);
  const keys = isList
    ? Array.from({ length: Math.min(value.length, MOST_PARTS + 1) }, (_, at) => at)
    : Object.keys(value);
  const parts = keys.slice(0, MOST_PARTS).map((key) => {
    const text = outline(Object.getOwnPropertyDescriptor(value, key)?.value);
    return isList ? text : `${key}: ${text}`;
  });
  const inside = [...parts, ...(keys.length > MOST_PARTS ? ['…'] : [])].join(', ');
  if (isList) return `[${inside}]`;
  return inside === '' ? '{}' : `{ ${inside} }`;
}

function isClosed(value: object): boolean {
  return types.isMap(value) || types.isSet(value) || types.isProxy(value);
}

/** A value without its parts. */
function outline(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) {
    return inspect(value, { maxStringLength: LONGEST_TEXT, breakLength: Infinity });
  }
  if (types.isProxy(value)) return '{…}';
  if (types.isMap(value)) return `Map(${Reflect.get(Map.prototype, 'size', value)})`;
  if (types.isSet(value)) return `Set(${Reflect.get(Set.prototype, 'size', value)})`;
  if (!Array.isArray(value)) return '{…}';
  return value.length === 1 ? '[1 item]' : `[${value.length} items]`;
}
