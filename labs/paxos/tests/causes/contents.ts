// Searches messages and saved values, whose shape the student designs.

import type { SlotValue } from '../../contract.ts';

export type Part = Readonly<Record<string, unknown>>;

/** The objects and lists around each copy of a command in a value. A no-op has no known form, so it is never found. */
export function partsAround(value: unknown, { command }: SlotValue): readonly Part[] {
  if (command === null) return [];
  const fields = Object.entries(command);
  const search = (inner: unknown): readonly Part[] => {
    if (typeof inner !== 'object' || inner === null) return [];
    const part = inner as Part;
    if (fields.every(([key, field]) => isSame(part[key], field))) return [part];
    const found = Object.values(part).flatMap(search);
    return found.length === 0 ? [] : [...found, part];
  };
  return search(value);
}

export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
