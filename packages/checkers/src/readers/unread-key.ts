// Finds a field that may name the object of each operation. Without its key, a history of many objects gets a wrong verdict.

import { isReadColumn } from './columns.ts';
import type { Fields, Vocabulary } from './vocabulary.ts';

/** Logs often have such fields, and they name no object. */
const NO_KEY =
  /node|server|replica|host|endpoint|region|zone|leader|term|attempt|retr|latency|duration|elapsed|took|rev|version|code|level|index|kind/i;

/** A note for each unread field whose values repeat, if the operations have no key. */
export function notesOnUnreadKey(
  operations: readonly { readonly fields: Fields }[],
  model: Vocabulary,
): string[] {
  const first = operations[0]?.fields ?? {};
  if (model === 'own' || 'key' in first || (model === 'lock' && 'lock' in first)) return [];
  const isLikeKey = (name: string): boolean => {
    const values = new Set(operations.map(({ fields }) => fields[name]));
    const arePlain = [...values].every((one) => typeof one === 'string' || typeof one === 'number');
    return arePlain && values.size > 1 && values.size < operations.length;
  };
  return Object.keys(first)
    .filter((name) => !isReadColumn(name) && !NO_KEY.test(name) && isLikeKey(name))
    .map(
      (name) =>
        `${name} is not read, so all operations count as those of one object: if it names their objects, call it key`,
    );
}
