import { fieldsOfInstance } from '@netsplit/simulator/parts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Whether plain data still equals a copy of it, with all keys in the same order. It allocates little, and stops at the first difference.
 *
 * @param copy a value of this realm
 * @param live a value of any realm
 */
export function isSameValue(copy: unknown, live: unknown): boolean {
  if (copy === live) return true;
  if (!isObject(copy) || !isObject(live)) return false;
  if (Array.isArray(copy)) return Array.isArray(live) && isSameList(copy, live);
  if (copy instanceof Map || copy instanceof Set) return isSameCollection(copy, live);
  if ('@class' in copy && !('@class' in live)) return isSameInstance(copy, live);
  if (Symbol.iterator in live) return false;
  const names = Object.keys(live);
  let at = 0;
  for (const name in copy) {
    if (name !== names[at++] || !isSameValue(copy[name], live[name])) return false;
  }
  return at === names.length;
}

/** A copy has the name of the class as a field, and `this` for a reference back to the node. */
function isSameInstance(copy: Fields, live: Fields): boolean {
  if (copy['@class'] === 'this') return 'onMessage' in live;
  return isSameValue(copy, fieldsOfInstance(live));
}

function isSameList(copy: readonly unknown[], live: readonly unknown[]): boolean {
  if (copy.length !== live.length) return false;
  for (let at = 0; at < copy.length; at++) if (!isSameValue(copy[at], live[at])) return false;
  return true;
}

function isSameCollection(copy: Map<unknown, unknown> | Set<unknown>, live: Fields): boolean {
  if (!(Symbol.iterator in live) || live['size'] !== copy.size) return false;
  if (copy instanceof Map !== 'get' in live) return false;
  return copy.size === 0 || isSameList([...copy], [...(live as unknown as Iterable<unknown>)]);
}

export function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}
