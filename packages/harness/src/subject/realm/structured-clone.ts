// The `structuredClone` of Node.js would hand objects of the outer realm to a node. The simulator's `copyState` keeps variables and a
// class of errors, which all nodes would share.

/** `structuredClone` for the data that a node's fields can hold. */
export function structuredClone(value: unknown): unknown {
  return cloned(value, new Map());
}

function cloned(value: unknown, copies: Map<object, unknown>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw notPlain(typeof value);
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const copy = containerFor(value);
  copies.set(value, copy);
  if (value instanceof Map && copy instanceof Map) {
    for (const [key, item] of value) copy.set(cloned(key, copies), cloned(item, copies));
  } else if (value instanceof Set && copy instanceof Set) {
    for (const item of value) copy.add(cloned(item, copies));
  } else if (!ArrayBuffer.isView(value)) {
    const fields = copy as Record<string, unknown>;
    for (const key of Object.keys(copy)) fields[key] = cloned(fields[key], copies);
  }
  return copy;
}

/** An empty Map or Set, or a shallow copy of any other object. */
function containerFor(value: object): object {
  if (Array.isArray(value)) return value.slice();
  if (value instanceof Map) return new Map();
  if (value instanceof Set) return new Set();
  if (ArrayBuffer.isView(value) && 'slice' in value) return (value as Uint8Array).slice();
  const kind = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (kind !== 'Object') throw notPlain(kind);
  return { ...value };
}

function notPlain(kind: string): TypeError {
  return new TypeError(
    `\`structuredClone\` copies only plain data, and met a value of the type ${kind}`,
  );
}
