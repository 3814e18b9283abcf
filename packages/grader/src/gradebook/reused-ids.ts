// Decisions and some files name a student only by the id. If a roster gives that id to another student, they reach the wrong one.

import type { Gradebook } from './gradebook.ts';
import type { Student } from './roster.ts';
import { hasOtherNumbers, nameOf, PersonIndex } from './same-person.ts';
import { keyOf } from './student-index.ts';

/**
 * Returns a warning for each id that another student had, if a decision or a hand-in has that id. Nothing records which of
 * the two was meant, so a person has to check.
 *
 * @param seen the lines of the round's rosters
 */
export function reusedIdWarnings(book: Gradebook, seen: readonly Student[]): readonly string[] {
  const roster = new PersonIndex(book.students.map(({ student }) => student));
  const lines = new PersonIndex(seen);
  return book.students.flatMap(({ student, attempts, comments }) => {
    const hasId = (name: string): boolean => keyOf(name) === keyOf(student.id);
    const other = lines
      .linesOf(student)
      .filter((line) => hasId(line.id) && nameOf(line) !== nameOf(student))
      .find((line) => hasOtherNumbers(line, student) || roster.linesOf(line).length > 1);
    if (other === undefined) return [];
    const overrides = book.rulings.overrides.filter((one) => hasId(one.student));
    const gets = [
      ...[...overrides, ...comments].map(({ decision }) => `decision ${decision}`),
      ...(attempts.some(({ handIn }) => hasId(handIn.student)) ? ['the files of that name'] : []),
    ];
    if (gets.length === 0) return [];
    return `The id ${student.id} was that of ${other.name}, and is now that of ${student.name}, who gets ${gets.join(' and ')}. Withdraw a decision that is not theirs, and name the student of such a file in whose.csv.`;
  });
}
