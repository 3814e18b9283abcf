// Chooses the changes that a sentence has room for.

import type { StateChange } from './changes.ts';

/** The field that tells the variants of an object apart, as in `role.kind`. */
const TAG = /^(?<object>.+\.)(?:kind|type|tag|@class)$/;

/** Each field gets one change before any field gets a second, and nested values come last. The result keeps the order of the fields. */
export function chosenChanges(
  changes: readonly StateChange[],
  rankOf: (field: string) => number,
  most: number,
): readonly StateChange[] {
  if (changes.length <= most) return changes;
  const ordered = tagsFirst(changes);
  const firsts = new Map<string, StateChange>();
  for (const change of ordered) {
    if (!firsts.has(fieldOf(change))) firsts.set(fieldOf(change), change);
  }
  const ranked = [...firsts.values()].toSorted(
    (one, other) => rankOf(fieldOf(one)) - rankOf(fieldOf(other)) || depthOf(one) - depthOf(other),
  );
  const chosen = [...new Set([...ranked, ...ordered])].slice(0, most);
  return changes.filter((change) => chosen.includes(change));
}

/** If an object has become another variant, its tag says most. The fields that came and went with it say least. */
function tagsFirst(changes: readonly StateChange[]): readonly StateChange[] {
  const tag = changes.find(({ kind, label }) => kind === 'changed' && TAG.test(label));
  if (tag === undefined) return changes;
  const object = tag.label.replace(TAG, '$<object>');
  const placeOf = ({ kind, label }: StateChange): number => {
    if (label === tag.label) return -1;
    if (!label.startsWith(object)) return 0;
    return { changed: 0, resized: 0, added: 1, removed: 2 }[kind];
  };
  return changes.toSorted((one, other) => placeOf(one) - placeOf(other));
}

function fieldOf({ label }: StateChange): string {
  return label.split(/[.[ ]/, 1).join();
}

function depthOf({ label }: StateChange): number {
  return label.split(/[.[]/).length;
}
