// Some lines of whose.csv, and the decisions of earlier versions, name a student only by the id. If a roster gives that id to another
// student, they may reach the wrong one.

import type { Decision } from '../class/records.ts';
import type { Gradebook } from './gradebook.ts';
import { earlierHolderSearch } from './id-change.ts';
import type { Student } from './roster.ts';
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
  const earlierHolderOf = earlierHolderSearch(roster, seen);
  return (student) => {
    const other = earlierHolderOf(student);
    if (other === undefined) return undefined;
    const earlier = other.name === student.name ? `another ${other.name}` : other.name;
    return `The id ${student.id} was that of ${earlier}, and is now that of ${student.name}`;
  };
}

/**
 * Returns warnings of the decisions and hand-ins that reach a student only by an id that another student had.
 *
 * @param decisions those with their student's line need no warning
 */
export function reusedIdWarnings(
  book: Gradebook,
  seen: readonly Student[],
  decisions: readonly Decision[] = [],
): readonly string[] {
  const sentenceOf = reusedIdSentence(
    book.students.map(({ student }) => student),
    seen,
  );
  const withLine = new Set(decisions.flatMap(({ id, line }) => (line === undefined ? [] : id)));
  const answered = [...book.students.flatMap(({ attempts }) => attempts), ...book.unclaimed]
    .map(({ handIn }) => handIn)
    .filter(({ belongsTo }) => belongsTo !== undefined);
  return book.students.flatMap(({ student, attempts, comments }) => {
    const sentence = sentenceOf(student);
    if (sentence === undefined) return [];
    const hasId = (name = ''): boolean => keyOf(name) === keyOf(student.id);
    const overrides = book.rulings.overrides.filter((one) => hasId(one.student));
    const handIns = attempts.map(({ handIn }) => handIn);
    const gets = [
      ...[...overrides, ...comments]
        .filter(({ decision }) => !withLine.has(decision))
        .map(
          ({ decision }) =>
            `decision ${decision}. Withdraw it, and make it again for the right student.`,
        ),
      ...handIns
        .filter((one) => hasId(one.belongsTo) && !hasId(one.student))
        .map(
          (one) =>
            `the hand-in ${one.student} by whose.csv. That line does not say which of the two it means: write the student's email there.`,
        ),
    ];
    const warnings = [...new Set(gets)].map((text) => `${sentence}, who gets ${text}`);
    // The members of a group have the same hand-ins.
    const named = [...new Set(answered.filter((one) => hasId(one.student)))];
    if (named.length > 1)
      warnings.push(
        `${sentence}. whose.csv gives all ${named.length} hand-ins named ${student.id} to ${named[0]?.belongsTo}. If they are of different students, write nobody there, name each file by its student's email, and grade them again.`,
      );
    return warnings;
  });
}
