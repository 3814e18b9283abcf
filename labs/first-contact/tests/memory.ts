/** A client with one open request at a time leaves one or two answers unconfirmed. The limit allows a few more. */
export const MOST_REMEMBERED = 4;

/** Advice for a stored answer that has changed by the time a copy asks for it. */
export const A_NEW_OBJECT =
  'Make a new object for each answer: if the server changes an object later, the stored answer changes too.';

/**
 * The size of a node's state in characters: the names of properties, and their values. It does not depend on
 * particular fields, so it can measure any solution. With `digits`, each number counts as so many characters,
 * also inside a text or a name, such as the id `r1000`.
 */
export function sizeOf(value: unknown, digits?: number): number {
  if (typeof value === 'number' && digits !== undefined) return digits;
  if (value === null || typeof value !== 'object') return lengthOf(String(value), digits);
  if (isIterable(value))
    return [...value].reduce<number>((sum, part) => sum + sizeOf(part, digits), 0);
  return Object.entries(value).reduce(
    (sum, [name, part]) => sum + lengthOf(name, digits) + sizeOf(part, digits),
    0,
  );
}

/** No number has more digits in a row. A longer row is a list of numbers, and counts as several. */
const A_NUMBER = /\d{1,17}/g;

function lengthOf(text: string, digits?: number): number {
  return (digits === undefined ? text : text.replaceAll(A_NUMBER, '0'.repeat(digits))).length;
}

/** Names the field that grew most between two states of a node: `its field sessions.c1.old went from 300 to 600 entries`. */
export function largestGrowth(before: unknown, after: unknown, path: string[] = []): string {
  const [earlier, later] = [partsOf(before), partsOf(after)];
  const growths = [...later].map(([name, part]) => ({
    name,
    by: sizeOf(part) - sizeOf(earlier.get(name) ?? ''),
  }));
  const [largest] = growths.toSorted((one, other) => other.by - one.by);
  // With more entries than before, this collection is the leak itself.
  if (largest !== undefined && (path.length === 0 || later.size <= earlier.size + 1)) {
    const { name } = largest;
    return largestGrowth(earlier.get(name), later.get(name), [...path, name]);
  }
  const growth =
    later.size === 0
      ? `${sizeOf(before ?? '')} to ${sizeOf(after)} characters`
      : `${earlier.size} to ${later.size} entries`;
  return `its field ${path.join('.')} went from ${growth}`;
}

function partsOf(value: unknown): Map<string, unknown> {
  if (value === null || typeof value !== 'object') return new Map();
  const entries = isMap(value)
    ? [...value]
    : Object.entries(isIterable(value) ? [...value] : value);
  return new Map(entries.map(([name, part]) => [String(name), part]));
}

/** `instanceof` does not know a `Map` of a student's realm. */
function isMap(value: object): value is Map<unknown, unknown> {
  return Object.prototype.toString.call(value) === '[object Map]';
}

/** Whether an object is a list, a `Map` or a `Set`. */
function isIterable(value: object): value is Iterable<unknown> {
  return typeof (value as Partial<Iterable<unknown>>)[Symbol.iterator] === 'function';
}
