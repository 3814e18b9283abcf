// A roster may give an id to another student: its rows get new numbers, two emails were swapped, or a login is used again.

import type { Student } from './roster.ts';
import {
  hasOtherEmail,
  hasOtherNumbers,
  isSamePerson,
  keepsIdentifier,
  nameOf,
  PersonIndex,
  sharesName,
} from './same-person.ts';
import { inOrder, keyOf } from './student-index.ts';

/** If more students keep their id and name, and get other numbers, the roster has another kind of number. */
const MOST_NAMESAKES = 2;

/** The id of an earlier line belongs to another student now. */
export interface IdChange {
  /** The student who has the id now. */
  readonly holder: Student;
  /** The other students who have the line's name, unless both their email and their number differ from the line's. */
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
  const [byName, seenByName] = [Map.groupBy(roster, nameOf), Map.groupBy(seen, nameOf)];
  const namesakesWithOtherId = (holder: Student): readonly Student[] =>
    (seenByName.get(nameOf(holder)) ?? []).filter(({ id }) => keyOf(id) !== keyOf(holder.id));
  const hasNewNumbers = (holder: Student): boolean =>
    (seenByName.get(nameOf(holder)) ?? []).some(
      (line) => keyOf(line.id) === keyOf(holder.id) && hasOtherNumbers(line, holder),
    );
  const isRenumbered = roster.filter(hasNewNumbers).length > MOST_NAMESAKES;
  return (line, holder) => {
    const isOther = (one: Student): boolean => one !== holder;
    const alike = (byName.get(nameOf(line)) ?? []).filter(isOther);
    const namesakes = alike.filter(
      (one) => !hasOtherEmail(line, one) || !hasOtherNumbers(line, one),
    );
    const isKept = keepsIdentifier(line, holder);
    const related = isKept ? [] : listed.linesOf(line).filter(isOther);
    const [successor, rival] = related.filter((one) => alike.includes(one));
    if (successor !== undefined && rival === undefined) return { holder, namesakes, successor };
    const earlier = namesakesWithOtherId(holder);
    if (nameOf(line) === nameOf(holder)) {
      // A namesake with an email of their own has moved to this row.
      const hasOtherRow = !isKept && earlier.some((one) => keepsIdentifier(one, holder));
      const hasMoved = hasOtherRow && hasOtherEmail(line, holder);
      // A namesake may get the login and the email of a student who has left, but never their numbers.
      // If the id has changed with the number, the line was corrected.
      const isNewcomer =
        keyOf(line.id) === keyOf(holder.id) &&
        hasOtherNumbers(line, holder) &&
        (hasOtherRow || !isRenumbered);
      const isCrossed = crossesParticipants(
        line,
        holder,
        alike,
        seenByName.get(nameOf(line)) ?? [],
      );
      return hasMoved || isNewcomer || isCrossed ? { holder, namesakes } : undefined;
    }
    // The line's name is on another row now, or the holder's name was on another row before.
    const hasMovedName = isKept
      ? alike.length > 0 && earlier.some((one) => !keepsIdentifier(one, holder))
      : alike.length > 0 || earlier.length > 0;
    const isStranger = !isKept && hasOtherEmail(line, holder) && !mayBeRenamed(line, holder);
    return hasOtherNumbers(line, holder) || related.length > 0 || hasMovedName || isStranger
      ? { holder, namesakes }
      : undefined;
  };
}

/**
 * Whether a line shares its id with one namesake, and its number in Moodle's worksheet with another.
 *
 * @param others today's other students of that name
 * @param earlier the earlier lines of that name
 */
function crossesParticipants(
  line: Student,
  holder: Student,
  others: readonly Student[],
  earlier: readonly Student[],
): boolean {
  const [was, now] = [line.moodleParticipant, holder.moodleParticipant];
  if (was === undefined || now === undefined || keepsIdentifier(line, holder)) return false;
  const hasOwnId = ({ id }: Student): boolean => keyOf(id) === keyOf(holder.id);
  if (was === now)
    return !hasOwnId(line) && earlier.some((one) => hasOwnId(one) && one.moodleParticipant !== now);
  return (
    others.some(({ moodleParticipant }) => moodleParticipant === was) ||
    earlier.some((one) => !hasOwnId(one) && one.moodleParticipant === now)
  );
}

/** Whether a student with a new email may have changed their name so. A university does not hand out its numbers again. */
function mayBeRenamed(line: Student, holder: Student): boolean {
  const givenNameOf = ({ name }: Student) => keyOf(inOrder(name)).split(' ')[0];
  const isStudentNumber = /\d{4}/.test(line.id);
  return isStudentNumber ? sharesName(line, holder) : givenNameOf(line) === givenNameOf(holder);
}

/**
 * Returns a function that finds the students of a roster whom an earlier line is about. The new holder of its id is none of them.
 *
 * @param seen the lines of earlier rosters
 */
export function studentsOfLineSearch(
  roster: readonly Student[],
  seen: readonly Student[],
): (line: Student) => readonly Student[] {
  const [listed, hasTaken] = [new PersonIndex(roster), takenIdTest(roster, seen)];
  const earlier = new PersonIndex(seen);
  // A participant's number alone does not lead to a student who has had another one.
  const hadOtherNumber = (student: Student): boolean =>
    earlier
      .linesOf(student)
      .some(({ moodleParticipant: number }) => number && number !== student.moodleParticipant);
  return (line) =>
    listed
      .linesOf(line)
      .filter((one) => !hasTaken(one, line) && (isSamePerson(line, one) || !hadOtherNumber(one)));
}

/** If id, email and numbers stay together, only the names were mixed up. That is a doubt about decisions, which people make by name. */
function takenIdTest(
  roster: readonly Student[],
  seen: readonly Student[],
): (student: Student, line: Student) => boolean {
  const changeOf = idChangeSearch(roster, seen);
  return (student, line) =>
    keyOf(student.id) === keyOf(line.id) &&
    (!keepsIdentifier(line, student) || hasOtherNumbers(line, student)) &&
    changeOf(line, student) !== undefined;
}

/**
 * Returns a function that finds the earlier lines about a student of the roster, the newest last.
 *
 * @param seen the lines of earlier rosters, the newest last
 */
export function linesOfStudentSearch(
  roster: readonly Student[],
  seen: readonly Student[],
): (student: Student) => readonly Student[] {
  const studentsOf = studentsOfLineSearch(roster, seen);
  const lines = new Map<Student, Student[]>(roster.map((student) => [student, []]));
  for (const line of seen) for (const student of studentsOf(line)) lines.get(student)?.push(line);
  return (student) => lines.get(student) ?? [];
}

/**
 * Returns a function that finds another student who had the id of a student of the roster.
 *
 * @param seen the lines of earlier rosters
 */
export function earlierHolderSearch(
  roster: readonly Student[],
  seen: readonly Student[],
): (student: Student) => Student | undefined {
  if (seen.length === 0) return () => undefined;
  const [hasTaken, lines] = [takenIdTest(roster, seen), new PersonIndex(seen)];
  return (student) => lines.linesOf(student).find((line) => hasTaken(student, line));
}

/**
 * Returns a function that says why a name does not tell its student: it is an id that another student had, too.
 *
 * @param seen the lines of earlier rosters
 */
export function reusedIdDoubts(
  roster: readonly Student[],
  seen: readonly Student[],
): (name: string) => string | undefined {
  const earlierHolderOf = earlierHolderSearch(roster, seen);
  const holders = new Map(roster.map((student) => [keyOf(student.id), student]));
  return (name) => {
    const holder = holders.get(keyOf(name));
    const earlier = holder && earlierHolderOf(holder);
    if (holder === undefined || earlier === undefined) return undefined;
    return earlier.name === holder.name
      ? `two students called ${holder.name} ${BOTH_HAD_ID}`
      : `${earlier.name} and ${holder.name} ${BOTH_HAD_ID}`;
  };
}

/** The end of each sentence of {@link reusedIdDoubts}. */
export const BOTH_HAD_ID = 'have both had this id';
