// A roster may give an id to another student: its rows get new numbers, two emails were swapped, or a login is used again.

import type { Student } from './roster.ts';
import { hasOtherNumbers, keepsIdentifier, nameOf, PersonIndex } from './same-person.ts';
import { keyOf } from './student-index.ts';

/** The id of an earlier line belongs to another student now. */
export interface IdChange {
  /** The student who has the id now. */
  readonly holder: Student;
  /** The other students who have the line's name. */
  readonly namesakes: readonly Student[];
  /** The one of them who also has the line's email or number. */
  readonly successor?: Student;
}

/**
 * Returns a function that compares an earlier line with the student who has its id now. It returns undefined if the two
 * may be one person with a new name.
 *
 * @param seen the lines of earlier rosters
 */
export function idChangeSearch(
  roster: readonly Student[],
  seen: readonly Student[],
): (line: Student, holder: Student) => IdChange | undefined {
  const listed = new PersonIndex(roster);
  const [byName, seenByName] = [groupedByName(roster), groupedByName(seen)];
  const hasNameOfAnotherId = (holder: Student): boolean =>
    (seenByName.get(nameOf(holder)) ?? []).some(({ id }) => keyOf(id) !== keyOf(holder.id));
  return (line, holder) => {
    const isOther = (one: Student): boolean => one !== holder;
    const namesakes = (byName.get(nameOf(line)) ?? []).filter(isOther);
    const isKept = keepsIdentifier(line, holder);
    const related = isKept ? [] : listed.linesOf(line).filter(isOther);
    const [successor, rival] = related.filter((one) => namesakes.includes(one));
    if (successor !== undefined && rival === undefined) return { holder, namesakes, successor };
    if (nameOf(line) === nameOf(holder)) return undefined;
    const hasMovedName = namesakes.length > 0 && (!isKept || hasNameOfAnotherId(holder));
    return hasOtherNumbers(line, holder) || related.length > 0 || hasMovedName
      ? { holder, namesakes }
      : undefined;
  };
}

function groupedByName(lines: readonly Student[]): ReadonlyMap<string, readonly Student[]> {
  const groups = new Map<string, Student[]>();
  for (const line of lines) {
    const group = groups.get(nameOf(line));
    if (group === undefined) groups.set(nameOf(line), [line]);
    else group.push(line);
  }
  return groups;
}
