// Says what is wrong with the value of a data type, where that is more precise than the rule of the type.

import { type Made, told, type Update } from '../specifications.ts';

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
      ? '. Check that no two adds get the same tag or dot, that an add drops only the dots of its own element and key, that a merge keeps the adds of both sides, and that no context claims a dot too many'
      : '';
  return `it lacks ${nameOf(lost)}, which none of its updates removes${suspects}`;
}

/** Advice for a wrong value of a multi-value register. A merge shows a wrong version only later than the update that made it. */
export function adviceOnSiblings(
  value: unknown,
  expected: unknown,
  last: Update | undefined,
): string | undefined {
  const names = itemsOf(value).map(nameOf);
  const right = itemsOf(expected).map(nameOf);
  if (last !== undefined)
    return 'The method update returns a state with only the new write, and the method value returns a list with its string, even if that is empty.';
  const lost = right.find((name) => !names.includes(name));
  if (lost !== undefined)
    return `The merge has dropped a write of ${lost} that no other write had seen. Look at its version in the call. If neither state has that write, an earlier merge has lost it: two writes of the same string stay two. If another version covers it, mend update: each write raises the entry of its own replica, even if the register has its string. If none does, mend merge: a version covers another only if each entry is at least as great, and a missing entry is 0. Compare entries as numbers: as texts, 10 comes before 9.`;
  const kept = names.find((name) => !right.includes(name));
  if (kept === undefined) return undefined;
  return `The merge has kept ${kept}, which a later write had replaced. Look at the versions in the call. If none covers that of ${kept}, mend update: a new version begins with the maximum of each entry over all writes of the state. If update does that, the version was missing because an earlier merge has lost it: two writes of the same string stay two. If a version covers it, mend merge: it drops each covered write of either side, and compares entries as numbers.`;
}
