import { createHash } from 'node:crypto';

/** Draws `count` items. The same names give the same items, which stay in their order. */
export function drawn<Item>(
  all: readonly Item[],
  count: number,
  nameOf: (item: Item) => string,
): readonly Item[] {
  const lot = (item: Item): string => createHash('sha256').update(nameOf(item)).digest('hex');
  const lots = all.map((item) => [lot(item), item] as const);
  const chosen = lots.toSorted(([one], [other]) => (one < other ? -1 : 1)).slice(0, count);
  const items = new Set(chosen.map(([, item]) => item));
  return all.filter((item) => items.has(item));
}
