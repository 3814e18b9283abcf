// Says what is wrong with the value of a data type, where that is more precise than the rule of the type.

import { type Made, told, type Update } from './specifications.ts';

interface Item {
  /** Only in a map. */
  readonly key?: string;
  readonly element: unknown;
}

function itemsOf(value: unknown): readonly Item[] {
  if (Array.isArray(value)) return value.map((element: unknown) => ({ element }));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, set]) =>
    itemsOf(set).map(({ element }) => ({ key, element })),
  );
}

function nameOf({ key, element }: Item): string {
  return `${told(element)}${key === undefined ? '' : ` under ${key}`}`;
}

function removes(update: Update, { key, element }: Item): boolean {
  if ('key' in update && update.key !== key) return false;
  return update.kind === 'clear' || (update.kind === 'remove' && update.element === element);
}

/** `last` is the update that has just made the state, if a merge has not. */
export function flawOf(
  value: unknown,
  expected: unknown,
  seen: readonly Made[],
  last: Update | undefined,
): string | undefined {
  const items = itemsOf(value);
  const names = items.map(nameOf);
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined)
    return `it has ${twice} twice. A state may keep a string several times, but the method value returns it once`;
  const left = last && items.find((item) => removes(last, item));
  if (left !== undefined)
    return `the last update has left ${nameOf(left)}. It must cancel all tags or dots that the state has for it, whichever replica made them`;
  const updates = seen.map(({ update }) => update);
  if (!updates.some(({ kind }) => kind === 'add')) return undefined;
  const lost = itemsOf(expected).find(
    (item) => !names.includes(nameOf(item)) && !updates.some((update) => removes(update, item)),
  );
  if (lost === undefined) return undefined;
  const suspects =
    updates.length > 1 && updates.every(({ kind }) => kind === 'add')
      ? '. Check that no two adds get the same tag or dot, that a merge keeps the adds of both sides, and that no context claims a dot too many'
      : '';
  return `it lacks ${nameOf(lost)}, which none of its updates removes${suspects}`;
}
