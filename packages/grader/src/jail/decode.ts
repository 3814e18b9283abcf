import type { Encoded } from '@netsplit/simulator';

/** Typed arrays that a state may contain, by name. */
const BYTES: Readonly<Record<string, (numbers: readonly unknown[]) => unknown>> = {
  Int8Array: (numbers) => Int8Array.from(numbers as number[]),
  Uint8Array: (numbers) => Uint8Array.from(numbers as number[]),
  Uint8ClampedArray: (numbers) => Uint8ClampedArray.from(numbers as number[]),
  Int16Array: (numbers) => Int16Array.from(numbers as number[]),
  Uint16Array: (numbers) => Uint16Array.from(numbers as number[]),
  Int32Array: (numbers) => Int32Array.from(numbers as number[]),
  Uint32Array: (numbers) => Uint32Array.from(numbers as number[]),
  Float32Array: (numbers) => Float32Array.from(numbers as number[]),
  Float64Array: (numbers) => Float64Array.from(numbers as number[]),
  BigInt64Array: (numbers) => BigInt64Array.from(numbers as bigint[]),
  BigUint64Array: (numbers) => BigUint64Array.from(numbers as bigint[]),
};

const ORDINARY = { enumerable: true, configurable: true, writable: true };

/**
 * Reverses `encodeFields`: makes a node's fields from the jail's data, with objects of this realm.
 *
 * @throws {TypeError} if the data is no valid encoding
 */
export function decodeFields(encoded: unknown): Record<string, unknown> {
  return decodeOwn(encoded as Readonly<Record<string, Encoded>>);
}

function decode(value: Encoded): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return (value as readonly Encoded[]).map(decode);
  const own = value as Readonly<Record<string, Encoded>>;
  const keys = Object.keys(own);
  const key = keys.length === 1 ? keys[0] : undefined;
  if (key === undefined || !/^\$[a-z]/.test(key)) return decodeOwn(own, keys);
  const content = own[key];
  switch (key) {
    case '$number':
      return Number(content);
    case '$undefined':
      return undefined;
    case '$bigint':
      return BigInt(String(content));
    case '$map':
      return new Map(listOf(content).map((entry) => decode(entry) as [unknown, unknown]));
    case '$set':
      return new Set(listOf(content).map(decode));
    case '$bytes': {
      const [name, numbers] = listOf(content);
      const make = Object.hasOwn(BYTES, String(name)) ? BYTES[String(name)] : undefined;
      if (make !== undefined) return make(listOf(numbers).map(decode));
      break;
    }
    default:
  }
  throw new TypeError(`nothing is encoded as ${key}`);
}

function decodeOwn(
  own: Readonly<Record<string, Encoded>>,
  names = Object.keys(own),
): Record<string, unknown> {
  const fields: Record<string, unknown> = {};
  for (const name of names) {
    const value = decode(own[name] as Encoded);
    // The encoding doubles a leading `$`.
    const plain = name.startsWith('$$') ? name.slice(1) : name;
    // Assigning is faster, but for this name it would change the prototype.
    if (plain !== '__proto__') fields[plain] = value;
    else Object.defineProperty(fields, plain, { value, ...ORDINARY });
  }
  return fields;
}

function listOf(value: Encoded | undefined): readonly Encoded[] {
  if (!Array.isArray(value)) throw new TypeError('a list is missing in what was encoded');
  return value as readonly Encoded[];
}
