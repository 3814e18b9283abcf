/** A client with one open request at a time leaves one or two answers unconfirmed. The limit allows a few more. */
export const MOST_REMEMBERED = 4;

/** Advice for a stored answer that has changed by the time a copy asks for it. */
export const A_NEW_OBJECT =
  'Make a new object for each answer: if the server changes an object later, the stored answer changes too.';

/**
 * The size of a node's state in characters: the names of properties, and their values. It does not depend on
 * particular fields, so it can measure any solution.
 */
export function sizeOf(value: unknown): number {
  if (value === null || typeof value !== 'object') return String(value).length;
  if (isIterable(value)) return [...value].reduce<number>((sum, part) => sum + sizeOf(part), 0);
  return Object.entries(value).reduce((sum, [name, part]) => sum + name.length + sizeOf(part), 0);
}

/** Whether an object is a list, a `Map` or a `Set`. */
function isIterable(value: object): value is Iterable<unknown> {
  return typeof (value as Partial<Iterable<unknown>>)[Symbol.iterator] === 'function';
}
