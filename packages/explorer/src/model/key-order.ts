/** Whether two equal values also have the keys of all their objects, Maps and Sets in the same order. */
export function hasSameOrder(one: unknown, other: unknown): boolean {
  if (one === other || Object.is(one, other)) return true;
  if (!isObject(one) || !isObject(other)) return false;
  if (Array.isArray(one) || Array.isArray(other)) {
    return Array.isArray(one) && Array.isArray(other) && areAllSame(one, other);
  }
  if (isCollection(one) || isCollection(other)) {
    if (!isCollection(one) || !isCollection(other) || one.size !== other.size) return false;
    return one.size === 0 || areAllSame([...one], [...other]);
  }
  const keys = Object.keys(other);
  let at = 0;
  for (const key in one) {
    if (key !== keys[at++] || !hasSameOrder(one[key], other[key])) return false;
  }
  return at === keys.length;
}

function areAllSame(one: readonly unknown[], other: readonly unknown[]): boolean {
  if (one.length !== other.length) return false;
  for (let at = 0; at < one.length; at++) if (!hasSameOrder(one[at], other[at])) return false;
  return true;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function isCollection(value: object): value is Map<unknown, unknown> | Set<unknown> {
  return value instanceof Map || value instanceof Set;
}
