// A hand-in that fits one student may also be the work of a namesake, or of a partner on an earlier roster. Only a person knows.

import type { HandIn } from '../class/records.ts';
import { formerNamesakes } from './former-lines.ts';
import { linesOfStudentSearch, studentsOfLineSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { isSamePerson, nameOf } from './same-person.ts';
import { alone, keyOf, StudentIndex } from './student-index.ts';

/** The other students to whom the hand-ins of one student may belong. */
export interface Claims {
  /** The students whom a hand-in fits as well as this one. */
  readonly namesakesOf: (handIn: HandIn) => readonly Student[];
  /** The other students who have had the id in a hand-in's name, if this one has had it, too. */
  readonly holdersOf: (handIn: HandIn) => readonly Student[];
  /** The students who have been in one group with this one, each with the name of that group. */
  readonly partners: readonly Student[];
}

/**
 * Finds the students who may have a claim to the work of `student`.
 *
 * @param seen the lines of the round's rosters
 */
export function claimsTo(
  student: Student,
  roster: readonly Student[],
  seen: readonly Student[],
): Claims {
  const isOther = (one: Student): boolean => !isSamePerson(one, student);
  const others = roster.filter(isOther);
  const rivals = [...others, ...formerNamesakes(seen, roster).filter(isOther)];
  const self = [alone(student)];
  const index = new StudentIndex([...rivals.map((one) => [alone(one)]), self]);
  // A student who seems to have left may be on the roster with a new id and email.
  const hasLeft = others.length === roster.length;
  const hasOtherAccount = ({ canvasId }: Student): boolean =>
    canvasId !== undefined && student.canvasId !== undefined && canvasId !== student.canvasId;
  const successors = others.filter(
    (one) => hasLeft && nameOf(one) === nameOf(student) && !hasOtherAccount(one),
  );
  const studentsOf = studentsOfLineSearch([...others, student], seen);
  const linesById = Map.groupBy([...seen, ...others, student], ({ id }) => keyOf(id));
  const earlierLinesOf = linesOfStudentSearch([...others, student], seen);
  const linesOf = (one: Student): readonly Student[] => [...earlierLinesOf(one), one];
  const groups = new Set(linesOf(student).flatMap(({ group }) => (group ? keyOf(group) : [])));
  return {
    namesakesOf: (handIn) => {
      const owners = index.ownersOf(handIn);
      if (!owners.includes(self)) return [];
      return owners.length > 1 ? owners.filter((one) => one !== self).flat() : successors;
    },
    holdersOf: (handIn) => {
      // A student who has left has only a line, whose id is no longer theirs.
      const holders = (linesById.get(keyOf(handIn.student)) ?? []).map(
        (line) => studentsOf(line)[0] ?? { ...line, id: line.email ?? line.name },
      );
      return holders.includes(student) ? holders.filter((one) => one !== student) : [];
    },
    partners: others.flatMap((one) => {
      const shared = linesOf(one).find(({ group = '' }) => groups.has(keyOf(group)));
      return shared === undefined ? [] : { ...one, group: shared.group };
    }),
  };
}
