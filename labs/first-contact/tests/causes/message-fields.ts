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

/** Whether a message has this text, at any depth. */
export function carries(message: unknown, text: string): boolean {
  return JSON.stringify([message]).includes(JSON.stringify(text));
}

/** The fields that hold a greater number in the later message: `below 1 → 5`. */
export function risingFields(earlier: unknown, later: unknown): readonly string[] {
  const before = fieldsOf(earlier);
  return [...fieldsOf(later)].flatMap(([name, now]) => {
    const was = before.get(name);
    return typeof was === 'number' && typeof now === 'number' && now > was
      ? [`${name} ${was} → ${now}`]
      : [];
  });
}
