// A hand-in that fits one student may also be the work of a namesake, or of a partner on an earlier roster. Only a person knows.

import type { HandIn } from '../class/records.ts';
import type { Student } from './roster.ts';
import { isSamePerson, PersonIndex } from './same-person.ts';
import { keyOf, StudentIndex } from './student-index.ts';

/** The other students of a roster to whom the hand-ins of one student may belong. */
export interface Claims {
  /** The students whom a hand-in fits as well as this one. */
  readonly namesakesOf: (handIn: HandIn) => readonly Student[];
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
  const others = roster.filter((one) => !isSamePerson(one, student));
  const self = [{ ...student, group: undefined }];
  const index = new StudentIndex([...others.map((one) => [{ ...one, group: undefined }]), self]);
  const lines = new PersonIndex([...seen, ...roster]);
  const groups = new Set(
    [student, ...lines.linesOf(student)].flatMap(({ group }) => (group ? keyOf(group) : [])),
  );
  return {
    namesakesOf: (handIn) => {
      const owners = index.ownersOf(handIn);
      return owners.includes(self) ? owners.filter((one) => one !== self).flat() : [];
    },
    partners: others.flatMap((one) => {
      const shared = lines.linesOf(one).find(({ group = '' }) => groups.has(keyOf(group)));
      return shared === undefined ? [] : { ...one, group: shared.group };
    }),
  };
}
