// Searches messages whose format the student has designed.

/** A value, and all values inside it. */
export function valuesIn(value: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  const parts: unknown[] =
    value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  return [value, ...parts.flatMap(valuesIn)];
}

/** The fields of all objects in a message. */
export function fieldsIn(message: unknown): readonly (readonly [name: string, value: unknown])[] {
  return valuesIn(message).flatMap((value) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.entries(value)
      : [],
  );
}
