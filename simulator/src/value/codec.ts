// Validates, copies and hashes the JSON values that nodes exchange, in one pass.
//
// A host may evaluate this module in the nodes' realm, so that messages consist of that realm's
// objects. It therefore imports only the explanation of errors.

import { explainRefusal, ValueError } from './refusal.ts';

export { ValueError };

/** Compiles source text. Absent where compiling is forbidden. */
export type Compile = (source: string) => unknown;

/** Validates, copies and hashes the values that nodes exchange. */
export interface ValueCodec {
  /** Starts a run. Which values are refused must not depend on earlier runs. */
  begin(): void;
  /**
   * Validates and copies a JSON value, and stores its hash in {@link hashA} and {@link hashB}. `-0`
   * becomes `0`. The hash depends on the order of keys.
   *
   * @param what the value's name in errors: `message`, `response`
   * @throws {ValueError} for a value that JSON cannot represent, with the path to it
   */
  take(value: unknown, what: string): unknown;
  readonly hashA: number;
  readonly hashB: number;
}

const MAX_DEPTH = 100;
/**
 * Objects with more keys are treated as data, such as an index by user: their key sequences rarely
 * recur.
 */
const MAX_SHAPE_KEYS = 24;
const MAX_SHAPES = 4096;
/**
 * The number of objects of each shape that are fully checked for symbols and an unusual prototype.
 * Later ones are only checked for `constructor === Object`, because the full check takes 48 of the 90
 * ns that a small object needs. A later symbol is left out of the copy, in every realm alike.
 */
const FULL_LOOKS = 64;

const TAG_INTEGER = 0x11;
const TAG_FLOAT = 0x23;
const TAG_STRING = 0x35;
const TAG_TRUE = 0x47;
const TAG_FALSE = 0x59;
const TAG_NULL = 0x6b;
const TAG_ARRAY = 0x7d;
const TAG_OBJECT = 0x8f;

/** Cached properties of all objects with the same sequence of keys. */
interface Shape {
  readonly keys: readonly string[];
  readonly keysA: number;
  readonly keysB: number;
  readonly next: Map<string, Shape>;
  /** The number of fully checked objects of this shape in the current run. */
  looked: number;
  /** The run to which `looked` belongs. */
  run: number;
  lastKey: string | undefined;
  lastShape: Shape | undefined;
  /** Undefined until the first object with exactly these keys. */
  copy: ((object: Record<string, unknown>) => unknown) | undefined;
}

/**
 * Creates a codec.
 *
 * It finds the shape of an object in a bounded trie of key sequences, and compiles a copier for each
 * shape: an object literal is several times faster than setting keys one by one. Beyond the bound, and
 * without `compile`, a slower pass gives the same copies and hashes.
 */
export function createValueCodec(compile: Compile | undefined = compileHere): ValueCodec {
  /** The two lanes of the hash, in an array so that compiled copiers can share them. */
  const lanes = new Int32Array(2);
  let depth = 0;
  let shapes = 0;
  let run = 0;
  const float = new Float64Array(1);
  const words = new Int32Array(float.buffer);
  const root = newShape([], 0x3c6ef372, 0x1f83d9ab);
  const foreignPrototypes: object[] = [];

  function mix(tokenA: number, tokenB: number): void {
    const a = Math.imul((lanes[0] as number) ^ tokenA, 0x9e3779b1);
    const b = lanes[1] as number;
    lanes[0] = (a << 13) | (a >>> 19);
    lanes[1] = Math.imul((b ^ (b >>> 15)) + tokenB, 0x85ebca6b);
  }

  function mixString(text: string): void {
    const length = text.length;
    let word = TAG_STRING;
    let other = length;
    for (let at = 0; at < length; at++) {
      const unit = text.charCodeAt(at);
      word = Math.imul(word ^ unit, 0x01000193);
      other = Math.imul((other ^ (other >>> 13)) + unit, 0x5bd1e995);
    }
    mix(word, other);
  }

  function newShape(keys: readonly string[], keysA: number, keysB: number): Shape {
    return {
      keys,
      keysA,
      keysB,
      next: new Map(),
      looked: 0,
      run,
      lastKey: undefined,
      lastShape: undefined,
      copy: undefined,
    };
  }

  /** The shape with one more key. Undefined if the trie is full. */
  function follow(shape: Shape, key: string): Shape | undefined {
    let next = shape.next.get(key);
    if (next === undefined) {
      if (key === '__proto__') throw REFUSED;
      if (shapes >= MAX_SHAPES || shape.keys.length >= MAX_SHAPE_KEYS) return undefined;
      shapes += 1;
      // Computing the shape's hash uses the lanes, which hold the unfinished hash of a value.
      const [beforeA, beforeB] = lanes;
      lanes.set([shape.keysA, shape.keysB]);
      mixString(key);
      next = newShape([...shape.keys, key], lanes[0] as number, lanes[1] as number);
      lanes.set([beforeA as number, beforeB as number]);
      shape.next.set(key, next);
    }
    shape.lastKey = key;
    shape.lastShape = next;
    return next;
  }

  function takeAny(value: unknown): unknown {
    if (typeof value === 'string') {
      mixString(value);
      return value;
    }
    if (typeof value === 'number') {
      const integer = value | 0;
      if (integer === value) {
        mix(integer, integer + TAG_INTEGER);
        return integer;
      }
    }
    return takeRare(value);
  }

  function takeRare(value: unknown): unknown {
    switch (typeof value) {
      case 'number': {
        if (value - value !== 0) throw REFUSED;
        float[0] = value;
        mix(words[0] as number, TAG_FLOAT);
        mix(words[1] as number, TAG_FLOAT);
        return value;
      }
      case 'boolean':
        if (value) mix(TAG_TRUE, TAG_TRUE);
        else mix(TAG_FALSE, TAG_FALSE);
        return value;
      case 'object':
        if (value === null) {
          mix(TAG_NULL, TAG_NULL);
          return null;
        }
        if (depth === MAX_DEPTH) throw REFUSED;
        depth += 1;
        const copy = Array.isArray(value)
          ? takeArray(value)
          : takeObject(value as Record<string, unknown>);
        depth -= 1;
        return copy;
      default:
        throw REFUSED;
    }
  }

  function takeArray(array: readonly unknown[]): unknown[] {
    const prototype: unknown = Object.getPrototypeOf(array);
    if (prototype !== Array.prototype && !isForeign(prototype, 'concat')) throw REFUSED;
    const length = array.length;
    mix(length, TAG_ARRAY);
    const copy: unknown[] = [];
    for (let at = 0; at < length; at++) copy.push(takeAny(array[at]));
    return copy;
  }

  function takeObject(object: Record<string, unknown>): unknown {
    let shape: Shape | undefined = root;
    for (const key in object) {
      shape = shape.lastKey === key ? shape.lastShape : follow(shape, key);
      if (shape === undefined) break;
    }
    if (shape === undefined) return takeKeyByKey(object);
    if (shape.run !== run) {
      shape.run = run;
      shape.looked = 0;
    }
    if (shape.looked < FULL_LOOKS || object['constructor'] !== Object) {
      shape.looked += 1;
      expectPlain(object);
    }
    mix(shape.keysA ^ TAG_OBJECT, shape.keysB);
    shape.copy ??= copierOf(shape.keys);
    return shape.copy(object);
  }

  function expectPlain(object: object): void {
    const prototype: unknown = Object.getPrototypeOf(object);
    const isPlain =
      prototype === Object.prototype || prototype === null || isForeign(prototype, 'isPrototypeOf');
    if (!isPlain || Object.getOwnPropertySymbols(object).length > 0) throw REFUSED;
  }

  /** The slower pass, for key sequences outside the trie. */
  function takeKeyByKey(object: Record<string, unknown>): unknown {
    const keys = Object.keys(object);
    expectPlain(object);
    const [beforeA, beforeB] = lanes;
    lanes.set([root.keysA, root.keysB]);
    for (const key of keys) {
      if (key === '__proto__') throw REFUSED;
      mixString(key);
    }
    const [keysA, keysB] = lanes as unknown as [number, number];
    lanes.set([beforeA as number, beforeB as number]);
    mix(keysA ^ TAG_OBJECT, keysB);
    return copyKeys(keys, object);
  }

  function copyKeys(keys: readonly string[], object: Record<string, unknown>): unknown {
    const copy: Record<string, unknown> = {};
    for (const key of keys) copy[key] = takeAny(object[key]);
    return copy;
  }

  function copierOf(keys: readonly string[]): (object: Record<string, unknown>) => unknown {
    try {
      const make = compile?.(copierSource(keys)) as
        | ((lanes: Int32Array, take: typeof takeAny) => (object: object) => unknown)
        | undefined;
      if (make !== undefined) return make(lanes, takeAny);
    } catch {
      // A page's security policy may forbid compiling. The slower pass gives the same result.
    }
    return (object) => copyKeys(keys, object);
  }

  /** Whether a prototype is `Object.prototype` or `Array.prototype` of another realm. */
  function isForeign(prototype: unknown, method: string): boolean {
    if (foreignPrototypes.includes(prototype as object)) return true;
    if (prototype === null || typeof prototype !== 'object') return false;
    const above: unknown = Object.getPrototypeOf(prototype);
    if (!Object.hasOwn(prototype, method)) return false;
    if (method === 'concat' ? !Array.isArray(prototype) : above !== null) return false;
    foreignPrototypes.push(prototype);
    return true;
  }

  // The hash is in plain fields. With getters, V8 would keep this object as a hash table.
  const codec = {
    hashA: 0,
    hashB: 0,
    begin(): void {
      run += 1;
    },
    take(value: unknown, what: string): unknown {
      lanes[0] = 0x243f6a88;
      lanes[1] = 0x85a308d3;
      const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
      depth = isObject ? 1 : 0;
      try {
        const copy = isObject ? takeObject(value as Record<string, unknown>) : takeAny(value);
        codec.hashA = lanes[0];
        codec.hashB = lanes[1];
        return copy;
      } catch (error) {
        if (error !== REFUSED) throw error;
        throw explainRefusal(value, what, MAX_DEPTH);
      }
    },
  };
  return codec;
}

/** Thrown by the fast pass, which keeps no path. `explainRefusal` then finds the path. */
const REFUSED: unique symbol = Symbol('refused');

/**
 * The source of a copier for objects with these keys. It inlines `mix`, `mixString` and `takeAny`, with
 * the lanes in local variables. That takes 27 ns for an object of four fields, instead of 38.
 */
function copierSource(keys: readonly string[]): string {
  const mixed = (tokenA: string, tokenB: string): string =>
    `a = Math.imul(a ^ ${tokenA}, ${0x9e3779b1}); a = (a << 13) | (a >>> 19);
     b = Math.imul((b ^ (b >>> 15)) + ${tokenB}, ${0x85ebca6b});`;
  const taken = keys.map(
    (key, at) => `
    let v${at} = object[${JSON.stringify(key)}];
    if (typeof v${at} === 'string') {
      word = ${TAG_STRING};
      length = v${at}.length;
      other = length;
      for (let at = 0; at < length; at++) {
        unit = v${at}.charCodeAt(at);
        word = Math.imul(word ^ unit, ${0x01000193});
        other = Math.imul((other ^ (other >>> 13)) + unit, ${0x5bd1e995});
      }
      ${mixed('word', 'other')}
    } else if (typeof v${at} === 'number' && (word = v${at} | 0) === v${at}) {
      v${at} = word;
      ${mixed('word', `(word + ${TAG_INTEGER})`)}
    } else {
      lanes[0] = a; lanes[1] = b;
      v${at} = take(v${at});
      a = lanes[0]; b = lanes[1];
    }`,
  );
  const fields = keys.map((key, at) => `${JSON.stringify(key)}: v${at}`);
  return `(lanes, take) => (object) => {
    let a = lanes[0], b = lanes[1], word = 0, other = 0, unit = 0, length = 0;
    ${taken.join('')}
    lanes[0] = a; lanes[1] = b;
    return { ${fields.join(', ')} };
  }`;
}

function compileHere(source: string): unknown {
  return new Function(`return ${source}`)();
}
