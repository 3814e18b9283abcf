// Reads messages of any shape, for explainers.

/** The fields of a message, by their names. */
export function fieldsOf(message: unknown): ReadonlyMap<string, unknown> {
  return new Map(Object.entries(message ?? {}));
}

/** The fields of a message that hold numbers, in words: `below 1`. */
export function numbersOf(message: unknown): readonly string[] {
  return [...fieldsOf(message)].flatMap(([name, value]) =>
    typeof value === 'number' ? [`${name} ${value}`] : [],
  );
}
