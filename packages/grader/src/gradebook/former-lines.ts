// Finds the students whom earlier rosters had, and today's lacks.

import type { Student } from './roster.ts';
import { nameOf, PersonIndex } from './same-person.ts';

/**
 * The newest line of each student whom the roster lacks.
 *
 * @param seen the lines of earlier rosters, the newest last
 */
export function formerStudents(
  seen: readonly Student[],
  roster: readonly Student[],
): readonly Student[] {
  const known = new PersonIndex(roster);
  const former: Student[] = [];
  for (const line of seen.toReversed()) {
    if (known.linesOf(line).length > 0) continue;
    former.push(line);
    known.add(line);
  }
  return former;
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
