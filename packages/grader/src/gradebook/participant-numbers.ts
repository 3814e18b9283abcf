// Moodle's worksheet and the names of its downloads have a participant's number. If a worksheet gives that number to another
// student, the number and the other columns lead to different people, and only a person can tell which are right.

import type { HandIn } from '../class/records.ts';
import { studentsOfLineSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { nameOf, sharesName } from './same-person.ts';

/**
 * Returns a function that says why a hand-in may not be that of the student who has its participant's number.
 *
 * @param seen the lines of earlier rosters
 */
export function participantDoubts(
  roster: readonly Student[],
  seen: readonly Student[],
): (handIn: HandIn, student: Student) => string | undefined {
  const byName = Map.groupBy(roster, nameOf);
  const byNumber = Map.groupBy(seen, ({ moodleParticipant }) => moodleParticipant);
  const studentsOf = studentsOfLineSearch(roster, seen);
  return ({ who: { moodleParticipant: number, name } = {} }, student) => {
    if (number === undefined || name === undefined || number !== student.moodleParticipant)
      return undefined;
    const sender = { id: name, name };
    const [named] = byName.get(nameOf(sender)) ?? [];
    if (named !== undefined && !sharesName(sender, student))
      return `its number on Moodle is that of ${student.id}, and its name that of ${named.id}`;
    const earlier = byNumber
      .get(number)
      ?.find((line) => nameOf(line) === nameOf(sender) && !studentsOf(line).includes(student));
    return (
      earlier && `its number on Moodle was that of ${earlier.id}, and is now that of ${student.id}`
    );
  };
}
