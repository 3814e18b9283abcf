// Finds the students whom earlier rosters had, and today's lacks.

import { studentsOfLineSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { hasOtherEmail, hasOtherNumbers, isGiven, nameOf, PersonIndex } from './same-person.ts';
import { keyOf } from './student-index.ts';

/**
 * The newest line of each student whom the roster lacks. If another student has its id now, its email or name stands in.
 *
 * @param seen the lines of earlier rosters, the newest last
 */
export function formerStudents(
  seen: readonly Student[],
  roster: readonly Student[],
): readonly Student[] {
  const studentsOf = studentsOfLineSearch(roster, seen);
  const [ids, byName] = [new Set(roster.map(({ id }) => keyOf(id))), Map.groupBy(roster, nameOf)];
  const known = new PersonIndex([]);
  const former: Student[] = [];
  for (const line of seen.toReversed()) {
    if (studentsOf(line).length > 0) continue;
    const isTaken = ids.has(keyOf(line.id));
    // Two students may have swapped their ids. Only a number, or an email that is no id, shows that a namesake is somebody else.
    const mayBe = (one: Student): boolean =>
      !hasOtherNumbers(line, one) && (!hasOwnEmail(line) || !hasOtherEmail(line, one));
    if (isTaken && byName.get(nameOf(line))?.some(mayBe) === true) continue;
    const student = isTaken ? { ...line, id: hasOwnEmail(line) ? line.email : line.name } : line;
    if (known.linesOf(student).length > 0) continue;
    former.push(student);
    known.add(student);
  }
  return former;
}

function hasOwnEmail(line: Student): line is Student & { readonly email: string } {
  return isGiven(line.email) && keyOf(line.email) !== keyOf(line.id);
}

/** The students who have left, and whose name another student has now. If most names have such a line, the roster is another export of the same class. */
export function formerNamesakes(
  seen: readonly Student[],
  roster: readonly Student[],
): readonly Student[] {
  const names = new Set(roster.map(nameOf));
  const namesakes = formerStudents(seen, roster).filter((line) => names.has(nameOf(line)));
  return 2 * new Set(namesakes.map(nameOf)).size > names.size ? [] : namesakes;
}
