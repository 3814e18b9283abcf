/** Freezes everything that can be reached from the roots or from syntax. */
export function freezeEverything(roots: readonly unknown[]): void {
  const behindGetters = [
    ...allowNamedErrors(),
    ...allowOverriding(Object.prototype, Object.getOwnPropertyNames(Object.prototype)),
  ];
  // All errors have the same getter and setter for their own `stack`.
  const { get, set } = Object.getOwnPropertyDescriptor(new Error(), 'stack') ?? {};
  const seen = new Set<object>();
  const waiting: unknown[] = [...roots, ...behindGetters, get, set, ...hiddenIntrinsics()];
  while (waiting.length > 0) {
    const value = waiting.pop();
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null) continue;
    if (seen.has(value)) continue;
    seen.add(value);
    waiting.push(Object.getPrototypeOf(value));
    for (const key of Reflect.ownKeys(value)) {
      const descriptor = Object.getOwnPropertyDescriptor(value, key);
      waiting.push(descriptor?.value, descriptor?.get, descriptor?.set);
    }
  }
  const below = prototypesOfIndexed(seen);
  for (const object of seen) if (!below.has(object)) Object.freeze(object);
  for (const object of below) freezeProperties(object, object === Array.prototype ? WATCHED : []);
  // This covers the watched properties. Coming second, it does not slow down `list[at] = value`; for typed arrays it would.
  Object.freeze(Array.prototype);
}

/**
 * The engine watches these properties of `Array.prototype`. Defining one anew, even with the same value, turns off the fast paths of
 * `map`, `slice`, `splice` and spreading in all realms of the thread: they then take ten times as long. `Object.freeze` does not.
 */
const WATCHED = ['constructor', Symbol.iterator];

/** The prototypes of objects, arrays and typed arrays. */
function prototypesOfIndexed(objects: Iterable<object>): ReadonlySet<object> {
  const found = new Set<object>([Object.prototype, Array.prototype]);
  const above: unknown = Object.getPrototypeOf(Uint8Array.prototype);
  for (const prototype of objects) {
    if (Object.getPrototypeOf(prototype) !== above) continue;
    found.add(prototype).add(above as object);
  }
  return found;
}

/**
 * Does the same as `Object.freeze` for an object without indexed elements. `Object.freeze` would also mark the
 * missing elements of a prototype as frozen, and the engine then takes the slow way for every
 * `list[at] = value` below it: an event of a small cluster took 0.7 µs instead of 0.3. The other
 * intrinsics are really frozen, because this function turns objects into slower dictionaries: 0.45 µs if used for all.
 */
function freezeProperties(object: object, except: readonly PropertyKey[]): void {
  for (const key of Reflect.ownKeys(object)) {
    const descriptor = Object.getOwnPropertyDescriptor(object, key);
    if (descriptor === undefined || except.includes(key)) continue;
    if ('value' in descriptor) descriptor.writable = false;
    Object.defineProperty(object, key, { ...descriptor, configurable: false });
  }
  Object.preventExtensions(object);
}

/** Intrinsics without a global name, which syntax can still create. */
function hiddenIntrinsics(): unknown[] {
  const made: unknown[] = [
    [][Symbol.iterator](),
    ''[Symbol.iterator](),
    new Map()[Symbol.iterator](),
    new Set()[Symbol.iterator](),
    ''.matchAll(/./g),
    function* () {},
    async () => {},
    async function* () {},
    // Generator objects inherit from their function's prototype, which inherits from this one.
    (function* () {})(),
    (async function* () {})(),
    // A promise: no global names it here, but an async function still gives one.
    (async () => {})(),
    [].values().drop(0),
    Iterator.from({ next: () => ({ done: true, value: undefined }) }),
  ];
  return made.flatMap((value) => [
    Object.getPrototypeOf(value),
    (value as { prototype?: unknown }).prototype,
  ]);
}

/**
 * Assigning to a property that an object inherits from a frozen prototype throws: the language's "override mistake". An
 * accessor in place of the value allows the assignment.
 *
 * Not done for all prototypes: an accessor on `Array.prototype.constructor` would disable the engine's fast path for `map`,
 * `filter` and `slice` of every array.
 *
 * @returns the values, which only their getters lead to from now on
 */
function allowOverriding(prototype: object, keys: readonly string[]): unknown[] {
  const values: unknown[] = [];
  for (const key of keys) {
    const descriptor = Object.getOwnPropertyDescriptor(prototype, key);
    if (descriptor === undefined || !('value' in descriptor)) continue;
    const inherited: unknown = descriptor.value;
    values.push(inherited);
    Object.defineProperty(prototype, key, {
      get: () => inherited,
      set(this: object, value: unknown) {
        if (this === prototype)
          throw new TypeError(`'${key}' of the language itself cannot change`);
        Object.defineProperty(this, key, {
          value,
          writable: true,
          enumerable: true,
          configurable: true,
        });
      },
      enumerable: false,
      configurable: false,
    });
  }
  return values;
}

/** Allows the usual way to name errors: `constructor(message) { super(message); this.name = 'NotFound'; }`. */
function allowNamedErrors(): unknown[] {
  const errors = [
    Error,
    AggregateError,
    EvalError,
    RangeError,
    ReferenceError,
    SuppressedError,
    SyntaxError,
    TypeError,
    URIError,
  ];
  return errors.flatMap(({ prototype }) =>
    allowOverriding(prototype, ['name', 'message', 'constructor', 'toString']),
  );
}
