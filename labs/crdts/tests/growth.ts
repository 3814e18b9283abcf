// Finds the part of a node that has grown. Only advice depends on it, because a solution is free to name its fields.

import { jsonLength } from './sizes.ts';

/** The path of the innermost field that has most of the growth from one value to another. Empty if no field has. */
export function grownField(before: unknown, after: unknown): readonly string[] {
  const growth = jsonLength(after) - jsonLength(before);
  const earlier = fieldsOf(before);
  for (const [name, value] of fieldsOf(after)) {
    const old = earlier.get(name);
    if (jsonLength(value) - jsonLength(old) > growth / 2) return [name, ...grownField(old, value)];
  }
  return [];
}

function fieldsOf(value: unknown): ReadonlyMap<string, unknown> {
  const isRecord = typeof value === 'object' && value !== null && !(Symbol.iterator in value);
  return new Map(isRecord ? Object.entries(value) : []);
}
