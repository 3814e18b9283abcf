// Decisions and some files name a student only by the id. If a roster gives that id to another student, they reach the wrong one.

import type { Gradebook } from './gradebook.ts';
import type { Student } from './roster.ts';
import { hasOtherNumbers, nameOf, PersonIndex } from './same-person.ts';
import { keyOf } from './student-index.ts';

/**
 * Returns a function that says which other student had a student's id. It returns undefined if none had.
 *
 * @param seen the lines of the round's rosters
 */
export function reusedIdSentence(
  roster: readonly Student[],
  seen: readonly Student[],
): (student: Student) => string | undefined {
  const [listed, lines] = [new PersonIndex(roster), new PersonIndex(seen)];
  const names = new Set(roster.map(nameOf));
  const isOfAnother = (line: Student, student: Student): boolean =>
    hasOtherNumbers(line, student) || names.has(nameOf(line)) || listed.linesOf(line).length > 1;
  return (student) => {
    const other = lines
      .linesOf(student)
      .filter((line) => keyOf(line.id) === keyOf(student.id) && nameOf(line) !== nameOf(student))
      .find((line) => isOfAnother(line, student));
    return (
      other && `The id ${student.id} was that of ${other.name}, and is now that of ${student.name}`
    );
  };
}

/** Returns a warning for each id that another student had, if a decision or a hand-in has that id. */
export function reusedIdWarnings(book: Gradebook, seen: readonly Student[]): readonly string[] {
  const sentenceOf = reusedIdSentence(
    book.students.map(({ student }) => student),
    seen,
  );
  return book.students.flatMap(({ student, attempts, comments }) => {
    const sentence = sentenceOf(student);
    if (sentence === undefined) return [];
    const hasId = (name: string): boolean => keyOf(name) === keyOf(student.id);
    const overrides = book.rulings.overrides.filter((one) => hasId(one.student));
    const gets = [
      ...[...overrides, ...comments].map(({ decision }) => `decision ${decision}`),
      ...(attempts.some(({ handIn }) => hasId(handIn.student)) ? ['the files of that name'] : []),
    ];
    if (gets.length === 0) return [];
    return `${sentence}, who gets ${gets.join(' and ')}. The class does not record which of the two was meant, so this warning stays. Withdraw a decision that is not theirs, and name the student of such a file in whose.csv.`;
  });
}
