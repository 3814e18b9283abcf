// Finds a student who has left the roster, among the lines that the class remembers.

import type { HandIn } from '../class/records.ts';
import { attribute, byEarlierLines, NOBODY, studentsNamed } from './attribution.ts';
import { claimsTo } from './claims.ts';
import { formerStudents } from './former-lines.ts';
import { studentsOfLineSearch } from './id-change.ts';
import type { Student } from './roster.ts';
import { isSamePerson, nameOf, sharesName } from './same-person.ts';
import { alone, keyOf } from './student-index.ts';

/** The hand-ins of a round and a roster, as they must be to find all work of one student. */
export interface ClassWithStudent {
  /** A name that identifies the student on this roster. */
  readonly name: string;
  readonly handIns: readonly HandIn[];
  readonly roster: readonly Student[] | undefined;
  /** Whether a roster has or had the student, so that their group is known. */
  readonly wasListed: boolean;
}

/**
 * Puts a student who has left back into the class, for `forgetPlan`. A student whom no roster had is found by the name of a hand-in.
 *
 * @param seen the lines of earlier rosters, the newest last
 */
export function classWithStudent(
  name: string,
  handIns: readonly HandIn[],
  roster: readonly Student[] | undefined,
  seen: readonly Student[],
): ClassWithStudent {
  const listed = roster ?? [];
  if (studentsNamed(name, handIns, listed).length > 0)
    return { name, handIns, roster, wasListed: true };
  const [[renamed] = [], other] = byEarlierLines(
    listed.map((one) => [one]),
    seen,
  )(name);
  if (renamed !== undefined && other === undefined)
    return { name: renamed.id, handIns, roster, wasListed: true };
  const former = formerStudents(seen, listed);
  const left = formerNamed(name, handIns, listed, former);
  if (left === undefined) return { name, ...withStranger(name, handIns, roster), wasListed: false };
  // The file of a student who has left waits, so a person often gives it to nobody.
  const { namesakesOf } = claimsTo(left, listed, []);
  const { holdersOf } = claimsTo(left, listed, seen);
  const own = seen.filter((line) => isSamePerson(line, left));
  const fits = (one: HandIn): boolean =>
    namesakesOf(one).length > 0 ||
    holdersOf(one).length > 0 ||
    ownerOf(one, [...listed, left], own) === left;
  const givenUp = new Set(handIns.filter((one) => isNobodys(one) && fits(one)));
  const group = givenUp.size > 0 ? undefined : left.group;
  const partners = former.filter(
    (one) => one !== left && group !== undefined && keyOf(one.group ?? '') === keyOf(group),
  );
  return {
    name: left.id,
    handIns: handIns.map((one) => (givenUp.has(one) ? { ...one, belongsTo: left.id } : one)),
    roster: [...listed, ...partners, { ...left, group }],
    wasListed: true,
  };
}

/**
 * Returns a search for students who have left the roster: by any name that a roster had, or by that of a hand-in.
 *
 * @param seen the lines of earlier rosters, the newest last
 */
export function formerStudentSearch(
  handIns: readonly HandIn[],
  roster: readonly Student[],
  seen: readonly Student[],
): (name: string) => Student | undefined {
  const former = formerStudents(seen, roster);
  return (name) => (former.length === 0 ? undefined : formerNamed(name, handIns, roster, former));
}

/**
 * The student of the roster whose line had this name, and now has a wholly other one. The line may have gone to a newcomer.
 *
 * @param seen the lines of earlier rosters
 */
export function successorOfName(
  name: string,
  roster: readonly Student[],
  seen: readonly Student[],
): Student | undefined {
  const sought = { id: name, name };
  const studentsOf = studentsOfLineSearch(roster, seen);
  // A roster without names has the id in their place.
  return seen
    .filter((line) => line.name !== line.id && nameOf(line) === nameOf(sought))
    .flatMap(studentsOf)
    .find((student) => student.name !== student.id && !sharesName(student, sought));
}

/** The lines of earlier rosters that are about this student. Another export may share only the name with today's line. */
export function linesOf(
  student: Student,
  seen: readonly Student[],
  roster: readonly Student[],
): readonly Student[] {
  const students = roster.includes(student) ? roster : [...roster, student];
  const studentsOf = studentsOfLineSearch(students, seen);
  return seen.filter((line) => {
    const found = studentsOf(line);
    return found.includes(student) || (found.length === 0 && nameOf(line) === nameOf(student));
  });
}

/** The student whom the name of a hand-in means, whatever a person has decided about it. */
export function ownerOf(
  handIn: HandIn,
  students: readonly Student[],
  seen: readonly Student[] = [],
): Student | undefined {
  const { parties } = attribute([{ ...handIn, belongsTo: undefined }], students.map(alone), seen);
  return students[parties.findIndex(({ handIns }) => handIns.length > 0)];
}

function formerNamed(
  name: string,
  handIns: readonly HandIn[],
  roster: readonly Student[],
  former: readonly Student[],
): Student | undefined {
  const [named] = studentsNamed(name, handIns, former.map(alone));
  const handIn = handIns.find(({ student }) => keyOf(student) === keyOf(name));
  // The second search finds a student whose name another on the roster has now.
  const owner = handIn && (ownerOf(handIn, [...roster, ...former]) ?? ownerOf(handIn, former));
  const { id } = named ?? owner ?? {};
  return former.find((one) => one.id === id);
}

/** No roster knows this name, so only a hand-in has it: as its own name, or as that of the student whom a person gave it to. */
function withStranger(
  name: string,
  handIns: readonly HandIn[],
  roster: readonly Student[] | undefined,
): Pick<ClassWithStudent, 'handIns' | 'roster'> {
  if (roster === undefined) return { handIns, roster };
  const isGiven = ({ belongsTo }: HandIn): boolean => keyOf(belongsTo ?? '') === keyOf(name);
  const orphans = new Set(attribute(handIns, roster).unclaimed.map(({ handIn }) => handIn));
  return {
    handIns: handIns.map((handIn) =>
      orphans.has(handIn) && !isGiven(handIn) ? { ...handIn, belongsTo: undefined } : handIn,
    ),
    roster: handIns.some(isGiven) ? [{ id: name.trim(), name: name.trim() }] : undefined,
  };
}

const isNobodys = ({ belongsTo = '' }: HandIn): boolean => keyOf(belongsTo) === NOBODY;
