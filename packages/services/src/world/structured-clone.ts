import { SimulatedPromise } from './promise.ts';

/** `structuredClone`. That of Node.js takes a promise of the simulation for a plain object, and so hides a missing `await`. */
export function structuredClone(...args: Parameters<typeof globalThis.structuredClone>): unknown {
  // The loop also visits the parts that it adds.
  const parts = new Set<unknown>([args[0]]);
  for (const part of parts) {
    if (part instanceof SimulatedPromise)
      throw new DOMException('#<Promise> could not be cloned.', 'DataCloneError');
    for (const inner of partsOf(part)) if (typeof inner === 'object') parts.add(inner);
  }
  return globalThis.structuredClone(...args);
}

function partsOf(value: unknown): Iterable<unknown> {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return [];
  if (value instanceof Map) return [...value.keys(), ...value.values()];
  if (value instanceof Set) return value;
  // A getter must run only once.
  return Object.keys(value).map(
    (key) => Object.getOwnPropertyDescriptor(value, key)?.value as unknown,
  );
}
